package io.quorate.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutCommandTest {
    /** Each letter is a pod: o is outdated and n is new, and a capital is ready. */
    @ParameterizedTest
    @CsvSource({"OOO, 0", "NOO, 1", "NNN,", "nOO,", "OOn,", "OOo, 2", "Ooo,", "noO,"})
    void aPodIsReplacedOnlyWhileAllOthersAreReady(String states, @Nullable String replaced) {
        List<RolloutCommand.Pod> pods = IntStream.range(0, states.length())
                .mapToObj(at -> new RolloutCommand.Pod(
                        "" + at,
                        "",
                        Character.isUpperCase(states.charAt(at)),
                        Character.toLowerCase(states.charAt(at)) == 'o'))
                .toList();
        assertThat(RolloutCommand.next(pods).map(RolloutCommand.Pod::name)).isEqualTo(Optional.ofNullable(replaced));
    }
}

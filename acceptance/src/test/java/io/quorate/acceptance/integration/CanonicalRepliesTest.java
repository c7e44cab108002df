package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CanonicalRepliesTest {
    @ParameterizedTest
    @CsvSource({
        "TTL, 1, true",
        "TTL, 1000, false",
        "HEXPIRETIME PTTL, 1000, false",
        "EVAL TTL, 1000, false",
        "PTTL, 1000, true",
        "PTTL, 100000, false",
        "INCR, 1, false"
    })
    void aTimeHasAToleranceInItsOwnUnit(String command, int difference, boolean isEqual) {
        List<List<String>> step = List.of(List.of(command.split(" ", -1)));
        String expected = CanonicalReplies.of(step, List.of(":5000000\r\n")).getFirst();
        String actual = CanonicalReplies.of(step, List.of(":" + (5_000_000 + difference) + "\r\n"))
                .getFirst();
        assertThat(CanonicalReplies.withTimesOf(command, expected, actual).equals(expected))
                .isEqualTo(isEqual);
    }
}

package io.quorate.node.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.command.CommandTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SampleTest {
    @Test
    void everyCommandHasASampleOrAReason() {
        assertThat(Stream.concat(Sample.all().stream().map(Sample::command).distinct(), Sample.omitted().stream()))
                .containsExactlyInAnyOrderElementsOf(
                        CommandTable.all().stream().map(CommandSpec::name).toList());
    }

    @Test
    void aPreparationHasTheRandomKeysOfItsCall() {
        Data data = new Data(1, 1_000);
        Sample sample = Sample.parse("DEL 2*key{n} ; MSET 2*key{n},{i}");

        List<String> call = data.expand(sample.call(), 7, 1);

        assertThat(call.get(1)).matches("key\\d+").isNotEqualTo(call.get(2));
        assertThat(data.expand(sample.preparations().getFirst(), 7, 1))
                .containsExactly("MSET", call.get(1), "7", call.get(2), "7");
    }
}

package io.quorate.benchmarks.micro;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class MicroMainTest {
    @Test
    void theCallersOptionsOverrideTheDefaults() {
        assertThat(MicroMain.withDefaults(List.of("-f", "3", "Replica")))
                .startsWith("-f", "3", "Replica")
                .containsOnlyOnce("-f")
                .contains("-prof", "gc");
    }
}

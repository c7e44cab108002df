package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class LoadTest {
    @Test
    void parseAndToStringRoundTrip() {
        assertThat(Load.parse("put:64x16"))
                .isEqualTo(new Load(Action.PUT, 64, 16))
                .hasToString("put:64x16");
        assertThat(Load.parse("get:8")).isEqualTo(new Load(Action.GET, 8, 1)).hasToString("get:8");
    }

    @Test
    void anInvalidWorkloadIsExplained() {
        assertThatThrownBy(() -> Load.parse("put")).hasMessageContaining("KIND:CONNECTIONSxDEPTH");
        assertThatThrownBy(() -> Load.parse("post:3")).hasMessageContaining("put:64x16 or get:64");
        assertThatThrownBy(() -> Load.parse("put:0")).hasMessageContaining("1 to 10000 connections");
    }
}

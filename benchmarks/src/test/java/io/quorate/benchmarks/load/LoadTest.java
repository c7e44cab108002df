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
                .isEqualTo(new Load(WorkloadType.PUT, 64, 16))
                .hasToString("put:64x16");
        assertThat(Load.parse("ycsb-a:8"))
                .isEqualTo(new Load(WorkloadType.YCSB_A, 8, 1))
                .hasToString("ycsb-a:8");
    }

    @Test
    void anInvalidWorkloadIsExplained() {
        assertThatThrownBy(() -> Load.parse("put")).hasMessageContaining("KIND:CONNECTIONSxDEPTH");
        assertThatThrownBy(() -> Load.parse("post:3")).hasMessageContaining("ycsb-f");
        assertThatThrownBy(() -> Load.parse("put:0")).hasMessageContaining("1 to 10000 connections");
    }
}

package io.quorate.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NativeClientTest {
    @Test
    void aWriteAndItsWaitAreOneOperation() {
        String csv = "\"SET k v ; WAITAOF 1 1 0\",\"3000.00\",\"0.4\",\"0.1\",\"0.25\",\"1.25\",\"1.5\",\"2.0\"";

        LoadResult result = NativeClient.parse(csv, Load.parse("put:64"), Duration.ofSeconds(3), 2);

        assertThat(result.perSecond()).isEqualTo(1_500);
        assertThat(result.operations()).isEqualTo(4_500);
        assertThat(result.latency()).isEqualTo(new LoadResult.Latency(250, Double.NaN, 1_500, Double.NaN, 2_000));
    }
}

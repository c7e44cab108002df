package io.quorate.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.benchmarks.load.LoadResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ResultsTest {
    @Test
    void theMedianAndTheLongestOutageAreReported() {
        List<Outage> outages = DoubleStream.of(900, 300, 2_500, 400)
                .mapToObj(millis -> new Outage(1, "w1", millis, 1_000))
                .toList();
        assertThat(Outage.summary(outages)).endsWith("median 0.40 s, longest 2.50 s");
    }

    @Test
    void transferSpeedIsInDecimalMegabytesPerSecond() {
        TransferResult transfer = new TransferResult(100, 2, result(10_000), result(25_000));
        assertThat(transfer.megabytesPerSecond()).isBetween(52.4, 52.5);
        assertThat(transfer.slowdown()).isEqualTo(2.5);
        assertThat(transfer.text()).contains("52 MB/s", "2.50 times");
    }

    @Test
    void aFilledClusterIsReportedWithItsLoadsAndSizes() {
        assertThat(new SizeBenchmark.Filled(1_000_000, result(10_000), result(5_000), 3L << 20, 5L << 20, 4).text())
                .containsSubsequence("100/s", "p99 10.00 ms", "100/s", "p99 5.00 ms")
                .endsWith("3 MiB of memory, 5 MiB on disk; restarted in 4.0 s");
    }

    @Test
    void aProbeWritesToItsPartition() {
        byte[] key = WriteProbe.key(63, 64).getBytes(StandardCharsets.US_ASCII);
        assertThat(new Partitioning(64).of(Bytes.copyOf(key))).isEqualTo(63);
    }

    private static LoadResult result(double p99Micros) {
        return new LoadResult("put:64", 1, 100, 100, 0, 0, new LoadResult.Latency(1, 1, p99Micros, 1, 1), "");
    }
}

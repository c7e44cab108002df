package io.quorate.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import io.quorate.core.cluster.Software;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandLatenciesTest {
    @Test
    void commandsAreExportedLikeHttpRequests() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            Telemetry loop = telemetry.ofLoop(2);
            for (long nanos : List.of(5L, 1_000_000L, 1_000_001L, 70_000_000L, 9_000_000_000L)) {
                loop.recordCommand("hash", "ok", nanos);
                loop.recordRequest("/kv", "GET", 200, nanos);
            }
            List<String> lines = telemetry.scrape().lines().toList();

            assertThat(lines)
                    .filteredOn(line -> line.startsWith("quorate_redis_commands"))
                    .hasSize(15)
                    .containsExactlyElementsOf(lines.stream()
                            .filter(line -> line.startsWith("quorate_http_requests"))
                            .map(line -> line.replace("http_requests", "redis_commands")
                                    .replaceFirst("loop=.*status=\"200\"", "family=\"hash\",loop=\"2\",outcome=\"ok\""))
                            .toList());
        }
    }

    @Test
    void aMaximumLastsForTwoPeriods() {
        CommandLatencies.Series series = new CommandLatencies().add(Tags.empty());
        series.record(2_000_000_000);
        long nowNanos = System.nanoTime();

        assertThat(List.of(0, 1, 2))
                .map(minutes -> series.max(
                                nowNanos + Duration.ofMinutes(minutes).toNanos())
                        .getValue())
                .containsExactly(2.0, 2.0, 0.0);
    }
}

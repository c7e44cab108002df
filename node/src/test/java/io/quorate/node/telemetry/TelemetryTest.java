package io.quorate.node.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import org.junit.jupiter.api.Test;

class TelemetryTest {

    @Test
    void requestsAreCountedByRouteMethodAndStatus() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            telemetry.recordRequest("/kv", "PUT", 201, 3_000_000);
            telemetry.recordRequest("/kv", "PUT", 201, 700_000_000);
            telemetry.recordRequest("/kv", "GET", 404, 1_000);

            assertThat(telemetry.scrape())
                    .contains("quorate_http_requests_seconds_count{method=\"PUT\",route=\"/kv\",status=\"201\"} 2")
                    .contains("quorate_http_requests_seconds_count{method=\"GET\",route=\"/kv\",status=\"404\"} 1")
                    .contains(
                            "quorate_http_requests_seconds_bucket{method=\"PUT\",route=\"/kv\",status=\"201\",le=\"0.005\"} 1");
        }
    }

    @Test
    void aScrapeIncludesJvmMetrics() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            assertThat(telemetry.scrape()).contains("jvm_memory_used_bytes", "process_uptime_seconds");
            assertThat(telemetry.scrape()).contains("quorate_build_info{level=\"1\",version=\"1.2.3\"} 1");
            assertThat(telemetry.scrape()).contains("jvm_threads_live_threads");
            assertThat(telemetry.scrape()).containsPattern("process_cpu_seconds_total [0-9.]+\n");
        }
    }
}

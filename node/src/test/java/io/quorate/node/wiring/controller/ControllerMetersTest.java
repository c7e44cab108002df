package io.quorate.node.wiring.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.Survival;
import io.quorate.node.telemetry.Telemetry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the cluster metrics of a controller. */
class ControllerMetersTest {
    @Test
    void onlyTheActiveControllerReportsClusterMetrics() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            ControllerMeters meters = new ControllerMeters(telemetry.registry());
            assertThat(telemetry.scrape())
                    .contains("quorate_controller_active 0.0")
                    .doesNotContain("quorate_workers_up", "quorate_partitions");
            meters.update(Optional.of(new ControllerMetrics(
                    4,
                    3,
                    64,
                    16,
                    2,
                    1,
                    5,
                    4,
                    1_500,
                    new ControllerService.Maintenance(
                            List.of("w1", "w2"), List.of(), true, List.of(), List.of(), List.of("a warning")),
                    BackupService.Status.NONE,
                    List.of(),
                    List.of(),
                    new Survival("", new Survival.Failures(1, 0, 0), new Survival.Failures(2, 1, 0)))));
            assertThat(telemetry.scrape())
                    .contains(
                            "quorate_controller_active 1.0",
                            "quorate_workers_registered 4.0",
                            "quorate_workers_up 3.0",
                            "quorate_controllers 5.0",
                            "quorate_controllers_up 4.0",
                            "quorate_clock_skew_seconds 1.5",
                            "quorate_warnings 1.0",
                            "quorate_failures_tolerated{domain=\"node\",guarantee=\"available\"} 1.0",
                            "quorate_failures_tolerated{domain=\"machine\",guarantee=\"available\"} 0.0",
                            "quorate_failures_tolerated{domain=\"node\",guarantee=\"durable\"} 2.0",
                            "quorate_workers_draining 2.0",
                            "quorate_salvage_awaited 1.0",
                            "quorate_partitions 64.0",
                            "quorate_partitions_under_replicated 16.0",
                            "quorate_partitions_leaderless 2.0",
                            "quorate_partitions_moving 1.0");
            meters.update(Optional.empty());
            assertThat(telemetry.scrape()).doesNotContain("quorate_workers_up", "quorate_partitions");
        }
    }
}

package io.quorate.node.wiring.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.Survival;
import io.quorate.node.telemetry.Telemetry;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the cluster metrics of a controller. */
class ControllerMetersTest {
    private static final Software UP = new Software("1.2.3", 1);
    private static final PartitionView PARTITION =
            new PartitionView(0, 1, Optional.empty(), false, "electing", "", List.of(), List.of());

    private static WorkerView worker(WorkerView.Status status, long clockSkewMillis) {
        return new WorkerView(
                "w1",
                new WorkerAddress("", ""),
                new UUID(1, 1),
                1,
                "",
                status,
                0,
                0,
                clockSkewMillis,
                0,
                0,
                UP,
                false,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
    }

    @Test
    void onlyTheActiveControllerReportsClusterMetrics() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            ControllerMeters meters = new ControllerMeters(telemetry.registry);
            assertThat(telemetry.scrape())
                    .contains("quorate_controller_active 0.0")
                    .doesNotContain("quorate_workers_up", "quorate_partitions");
            meters.update(Optional.of(new ControllerMetrics(
                    new ControllerStatus(
                            "c1",
                            true,
                            Optional.of("c1"),
                            Optional.empty(),
                            3,
                            4,
                            new LinkedHashMap<>(),
                            Software.UNKNOWN,
                            1,
                            new TreeMap<>(Map.of("c1", UP, "c2", UP, "c3", UP, "c4", UP, "c5", Software.UNKNOWN)),
                            false),
                    new ClusterView(Collections.nCopies(64, PARTITION), 3, 2, 16, 2, 1, 1),
                    new ControllerService.Maintenance(
                            List.of("w1", "w2"), List.of(), true, List.of(), List.of(), List.of("a warning")),
                    BackupService.Status.NONE,
                    List.of(worker(WorkerView.Status.UP, -1_500), worker(WorkerView.Status.DOWN, 9_000)),
                    List.of(),
                    List.of(3),
                    new Survival("", new Survival.Failures(1, 0, 0), new Survival.Failures(2, 1, 0)),
                    List.of())));
            assertThat(telemetry.scrape())
                    .contains(
                            "quorate_controller_active 1.0",
                            "quorate_database_relaxed{database=\"3\"} 1.0",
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

package io.quorate.node.wiring.controller;

import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.Survival;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.ControllerHttp;
import io.quorate.http.controller.Verdict;
import java.util.List;
import java.util.Optional;

/** A snapshot of the cluster's metrics, which only the active controller has. */
public record ControllerMetrics(
        ControllerStatus status,
        ClusterView view,
        ControllerService.Maintenance maintenance,
        BackupService.Status backup,
        List<ControllerService.WorkerView> workers,
        List<AdminApi.Database> databases,
        List<Integer> relaxed,
        Survival survival,
        List<Verdict.Finding> findings) {

    /** Returns empty on a standby. Must be called on the controller's event loop. */
    static Optional<ControllerMetrics> of(ControllerService controller, BackupService backups, ControllerHttp server) {
        ControllerStatus status = controller.status();
        if (!status.active()) {
            return Optional.empty();
        }

        ClusterView view = controller.partitions();
        return Optional.of(new ControllerMetrics(
                status,
                view,
                controller.maintenance(),
                backups.status(),
                controller.workers(),
                server.scrapedDatabases(),
                controller.redisConfig().relaxedNumbers(),
                controller.survival(view).orElseThrow(),
                server.verdict().findings()));
    }
}

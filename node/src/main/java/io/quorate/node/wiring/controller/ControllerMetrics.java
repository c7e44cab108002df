package io.quorate.node.wiring.controller;

import io.quorate.core.cluster.Software;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.Survival;
import io.quorate.http.controller.AdminApi;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the cluster's metrics, which only the active controller has.
 *
 * @param leaderless the number of partitions without a serving leader
 * @param controllersUp the number of controllers that responded to the last probe
 * @param clockSkewMillis the largest clock difference between a live worker and this controller
 */
public record ControllerMetrics(
        int workersRegistered,
        int workersUp,
        int partitions,
        int underReplicated,
        int leaderless,
        int moving,
        int controllers,
        int controllersUp,
        long clockSkewMillis,
        ControllerService.Maintenance maintenance,
        BackupService.Status backup,
        List<ControllerService.WorkerView> workers,
        List<AdminApi.Database> databases,
        Survival survival) {

    /** Returns empty on a standby. Must be called on the controller's event loop. */
    static Optional<ControllerMetrics> of(
            ControllerService controller, BackupService backups, List<AdminApi.Database> databases) {
        ControllerStatus status = controller.status();
        if (!status.active()) {
            return Optional.empty();
        }
        List<ControllerService.WorkerView> workers = controller.workers();
        ClusterView view = controller.partitions();
        return Optional.of(new ControllerMetrics(
                status.workersRegistered(),
                status.workersUp(),
                view.partitions().size(),
                view.underReplicated(),
                view.leaderless(),
                view.moving(),
                status.controllers().size(),
                status.controllers().size()
                        - Collections.frequency(status.controllers().values(), Software.UNKNOWN),
                workers.stream()
                        .filter(worker -> worker.status() == ControllerService.WorkerView.Status.UP)
                        .mapToLong(worker -> Math.abs(worker.clockSkewMillis()))
                        .max()
                        .orElse(0),
                controller.maintenance(),
                backups.status(),
                workers,
                databases,
                controller.survival(view).orElseThrow()));
    }
}

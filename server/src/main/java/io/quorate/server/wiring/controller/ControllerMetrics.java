package io.quorate.server.wiring.controller;

import io.quorate.core.cluster.Software;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import java.util.Collections;

/**
 * The state of the cluster in numbers. Only an active controller knows those that are not about itself.
 *
 * @param active whether this controller decides
 * @param workersRegistered whether up or not
 * @param workersUp those that are heard
 * @param partitions all of them
 * @param underReplicated partitions that lack replicas
 * @param leaderless partitions without a leader that serves
 * @param moving partitions of which replicas are being replaced
 * @param controllers the members of the group
 * @param controllersUp those that answered when they were asked last
 * @param clockSkewMillis the largest difference between the clock of a worker that is up and this controller's
 * @param maintenance drains and salvages
 */
public record ControllerMetrics(
        boolean active,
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
        BackupService.Status backup) {
    /** The figures while the controller does not run or another one is active. */
    public static final ControllerMetrics STANDBY = new ControllerMetrics(
            false, 0, 0, 0, 0, 0, 0, 0, 0, 0, ControllerService.Maintenance.NONE, BackupService.Status.NONE);

    /**
     * The figures that the controller also answers at {@code /health} and {@code /partitions}. Called on its event
     * loop.
     */
    static ControllerMetrics of(ControllerService controller, BackupService backups) {
        ControllerStatus status = controller.status();
        if (!status.active()) {
            return STANDBY;
        }
        ClusterView view = controller.partitions();
        return new ControllerMetrics(
                true,
                status.workersRegistered(),
                status.workersUp(),
                view.partitions().size(),
                view.underReplicated(),
                view.leaderless(),
                view.moving(),
                status.controllers().size(),
                status.controllers().size()
                        - Collections.frequency(status.controllers().values(), Software.UNKNOWN),
                controller.workers().stream()
                        .filter(worker -> worker.status() == ControllerService.WorkerView.Status.UP)
                        .mapToLong(worker -> Math.abs(worker.clockSkewMillis()))
                        .max()
                        .orElse(0),
                controller.maintenance(),
                backups.status());
    }
}

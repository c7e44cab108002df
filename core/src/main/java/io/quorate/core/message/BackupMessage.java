package io.quorate.core.message;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.LogPosition;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What the active controller and the workers tell each other of a backup or a restore. Each is said every second. */
public sealed interface BackupMessage {
    /**
     * Controller → worker: back up what you lead, and say where it ends.
     *
     * @param token drawn by the controller, which also writes it into the target: who finds it there sees the same target
     * @param requestedNanos the controller's monotonic clock
     * @param covered up to where the target has the worker's partitions, so that a new leader knows where to go on
     * @param toCopy partitions that need a full copy
     * @param catalogued files that the worker may forget
     * @param labelled whether the token is in the target yet
     */
    record Round(
            BackupPlan plan,
            long token,
            long requestedNanos,
            Map<Integer, LogPosition> covered,
            List<Integer> toCopy,
            List<String> catalogued,
            boolean labelled)
            implements BackupMessage {}

    /** Worker → controller: the last committed entries of partitions whose leaders have led since the round was asked. */
    record CommitPositions(long token, long requestedNanos, Map<Integer, LogPosition> ends) implements BackupMessage {}

    /**
     * Worker → controller: what it has stored.
     *
     * @param files whole in the target, and not known to be in the catalog
     * @param catchingUp whether more than the last seconds wait in its spool
     * @param problem why it cannot store anything; otherwise empty
     */
    record Stored(long token, List<BackupFile> files, long spooledBytes, boolean catchingUp, String problem)
            implements BackupMessage {}

    /** Controller → worker, and back as the answer: there is no backup. */
    record Stopped() implements BackupMessage {}

    /** Controller → worker: do the restore's stage for these partitions. */
    record RestoreRequest(Restore restore, List<Integer> partitions) implements BackupMessage {}

    /**
     * Worker → controller: the partitions for which that is done.
     *
     * @param problem what is in the way of the others; otherwise empty
     */
    record RestoreProgress(Restore restore, UUID disk, List<Integer> done, String problem) implements BackupMessage {}
}

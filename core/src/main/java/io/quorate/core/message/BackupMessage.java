package io.quorate.core.message;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.LogPosition;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Messages between the active controller and the workers about a backup or restore. Each is repeated every second. */
public sealed interface BackupMessage {
    /**
     * Controller → worker: back up the partitions that you lead, and report their commit positions.
     *
     * @param token a random number that the controller also writes to the target, by which a worker verifies that it
     *     sees the same target
     * @param covered how far the target covers the worker's partitions, so that a new leader knows where to resume
     * @param toCopy the partitions that need a full backup
     * @param catalogued the files that the worker no longer needs to retain
     * @param labelled whether the token has been written to the target
     */
    record Round(
            BackupPlan plan,
            long token,
            RoundId id,
            Map<Integer, LogPosition> covered,
            List<Integer> toCopy,
            List<String> catalogued,
            boolean labelled)
            implements BackupMessage {}

    /** Worker → controller: the commit positions of partitions whose leadership was confirmed after the request. */
    record CommitPositions(long token, long requestedNanos, Map<Integer, LogPosition> positions)
            implements BackupMessage {}

    /**
     * Worker → controller: upload progress.
     *
     * @param files complete in the target, but not yet known to be in the catalog
     * @param catchingUp whether the spool holds more than the last few seconds
     * @param problem why uploads fail; otherwise empty
     */
    record Stored(long token, List<BackupFile> files, long spooledBytes, boolean catchingUp, String problem)
            implements BackupMessage {}

    /** Controller → worker, and echoed as the reply: no backup is running. */
    record Stopped() implements BackupMessage {}

    /** Controller → worker: perform the current stage of the restore for these partitions. */
    record RestoreRequest(Restore restore, List<Integer> partitions) implements BackupMessage {}

    /**
     * Worker → controller: the partitions that have completed the stage.
     *
     * @param problem what blocks the other partitions; otherwise empty
     */
    record RestoreProgress(Restore restore, UUID disk, List<Integer> done, String problem) implements BackupMessage {}
}

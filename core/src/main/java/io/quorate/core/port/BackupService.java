package io.quorate.core.port;

import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.RestorePoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The backup and restore operations of a controller. A callback receives an error message, or empty on success. */
public interface BackupService {
    /**
     * The status of the backup and the restore.
     *
     * @param newest the newest restore point
     * @param lagMillis the age of the last restore point with the newest state, or of the backup if there is none
     * @param copiesDue the number of partitions that need a full backup
     * @param spooledBytes the data on the workers' disks that has not been uploaded
     * @param replicasLeft the replicas that have not finished the current restore stage
     * @param problems the errors that block either operation, one line each
     */
    record Status(
            BackupState state,
            Optional<RestorePoint> newest,
            long lagMillis,
            int copiesDue,
            long spooledBytes,
            int replicasLeft,
            List<String> problems) {
        public static final Status NONE = new Status(BackupState.NONE, Optional.empty(), 0, 0, 0, 0, List.of());
    }

    Status status();

    /**
     * The restore points in the target's catalog. The component names are JSON members.
     *
     * @param readMillis when the catalog was read
     * @param spans the last periods without a gap, oldest first
     * @param problems the files that are lost, or why the catalog could not be read
     */
    record Timeline(long readMillis, List<Span> spans, List<String> problems) {
        public record Span(long firstMillis, long lastMillis, long points) {}
    }

    /** Returns the running backup's timeline as last read, and reads it again in the background if it is old. */
    default Optional<Timeline> timeline() {
        return Optional.empty();
    }

    /** Writes the restore points that an idle cluster has deferred. Calls back when done, or after one second. */
    default void flush(Runnable callback) {
        callback.run();
    }

    /** Claims the target and starts with a full backup. */
    void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> callback);

    void stop(Consumer<Optional<String>> callback);

    /** Starts restoring this cluster to a restore point. */
    void restore(String target, RestorePoint.Location location, Consumer<Optional<String>> callback);

    /** Adds the backup's roles, and its users that do not exist in this cluster. */
    void restoreUsers(String target, Consumer<Optional<String>> callback);
}

package io.quorate.core.port;

import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.RestorePoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a controller's front end asks of backups. An answer is empty when it is decided, and otherwise says why not. */
public interface BackupService {
    /**
     * How backup and restore stand.
     *
     * @param newest the last mark that can be restored
     * @param lagMillis how long ago the last mark with that state began, or the backup was started if there is none
     * @param copiesDue how many partitions wait for a full copy
     * @param spooledBytes what waits on the workers' disks
     * @param replicasLeft in the present stage of a restore
     * @param problems what is in the way of either, a line each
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

    /** Writes the marks that an idle cluster has deferred, and calls back then, or after a second at most. */
    default void flush(Runnable callback) {
        callback.run();
    }

    /** Claims the target, and begins with a full copy. */
    void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> callback);

    void stop(Consumer<Optional<String>> callback);

    /** Begins to restore a mark into this cluster. */
    void restore(String target, RestorePoint.Location mark, Consumer<Optional<String>> callback);

    /** Adds the backup's roles, and those of its users that this cluster lacks. */
    void restoreUsers(String target, Consumer<Optional<String>> callback);
}

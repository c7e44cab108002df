package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the data of the cluster as RDB files, for SAVE, BGSAVE and SYNC (ADR 126). Thread-safe; no method blocks. A result
 * is the reason of a failure, or empty.
 */
public interface Snapshots {
    /** Whether a shutdown saves. */
    enum AtShutdown {
        /** If the node keeps a file, within a time limit. */
        DEFAULT,
        SAVE,
        NOSAVE
    }

    /**
     * @param changes the changes of keys that the file may lack
     * @param running for how long the current save has run or waited
     */
    record Status(
            long changes,
            Instant lastSave,
            boolean hasFailed,
            Optional<Duration> lastDuration,
            Optional<Duration> running,
            long savedKeys,
            long saves,
            long failures) {}

    /** A client's socket. */
    interface Sink {
        /** Blocks until the socket has accepted the bytes. */
        void write(Bytes bytes) throws IOException;
    }

    Status status();

    /** Returns {@code dir}, {@code dbfilename} and {@code save}. */
    Map<String, String> parameters();

    /** @param points valid pairs of seconds and changes, or none */
    void changeSavePoints(String points);

    /** Replaces the file with a snapshot that is taken after this call. */
    CompletableFuture<Optional<String>> save();

    /** Like {@link #save}; returns false if a save that a client has requested is in progress. */
    boolean saveInBackground();

    /** Sends a new snapshot as the payload of a full synchronization. A failure before that has begun is the result. */
    CompletableFuture<Optional<String>> send(boolean isFunctionsOnly, Sink sink);

    /** Reports FLUSHALL. */
    void flushed();

    void atShutdown(AtShutdown choice);
}

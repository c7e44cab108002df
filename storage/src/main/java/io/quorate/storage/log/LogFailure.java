package io.quorate.storage.log;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Records the first fatal error, after which the log rejects all appends. Thread-safe. */
final class LogFailure {
    private final PendingRecords pending;
    private final LogListener listener;
    private final AtomicReference<@Nullable Throwable> first = new AtomicReference<>();

    LogFailure(PendingRecords pending, LogListener listener) {
        this.pending = pending;
        this.listener = listener;
    }

    /** Rejects further appends and notifies the listener, once. */
    void report(Throwable cause) {
        if (first.compareAndSet(null, cause)) {
            pending.rejectAppends("The log has failed and accepts no more records: " + cause.getMessage());
            listener.failed(cause);
        }
    }

    boolean isReported() {
        return first.get() != null;
    }
}

package io.quorate.node.wiring.store;

import io.quorate.core.port.SnapshotSource;
import io.quorate.core.replica.context.Effect;
import io.quorate.node.wiring.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Lets background threads read replica snapshots at their own pace. Thread-safe. */
public final class SnapshotReader {
    private static final long WAIT_SECONDS = 60;

    /** A replica's state after the entry that {@code request} identifies. */
    public record OpenSnapshot(Effect.OpenBackupSnapshot request, SnapshotSource source) {}

    private final StoreExecutor.Core core;
    private final AtomicLong requestIds = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<OpenSnapshot>>> pending = new ConcurrentHashMap<>();

    SnapshotReader(StoreExecutor.Core core) {
        this.core = core;
    }

    /** Reads a snapshot of the applied state on the calling thread. Returns empty if none is available now. */
    public <T> Optional<T> read(int partition, Function<OpenSnapshot, T> reading) {
        long requestId = requestIds.incrementAndGet();
        CompletableFuture<Optional<OpenSnapshot>> snapshot = new CompletableFuture<>();
        pending.put(requestId, snapshot);
        core.post(running -> {
            if (!running.backup(Clock.SYSTEM.now()).openSnapshot(partition, requestId)) {
                snapshot.complete(Optional.empty());
            }
        });
        try {
            return snapshot.get(WAIT_SECONDS, TimeUnit.SECONDS).map(reading);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException timedOut) {
            return Optional.empty();
        } finally {
            snapshot.complete(Optional.empty());
            snapshot.join().ifPresent(opened -> opened.source().close());
            pending.remove(requestId);
        }
    }

    /** Passes the snapshot to the waiting thread, or closes it if that thread has timed out. */
    void deliver(Effect.OpenBackupSnapshot request, SnapshotSource source) {
        CompletableFuture<Optional<OpenSnapshot>> snapshot = pending.get(request.requestId());
        if (snapshot == null || !snapshot.complete(Optional.of(new OpenSnapshot(request, source)))) {
            source.close();
        }
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }
}

package io.quorate.server.wiring.worker;

import io.quorate.core.port.SnapshotSource;
import io.quorate.core.replica.state.Effect;
import io.quorate.server.wiring.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Lends snapshots of replicas to threads that read them at their own pace. Thread-safe. */
final class SnapshotReader {
    private static final long WAIT_SECONDS = 60;

    /** A replica's state after the entry that {@code of} names. */
    record OpenSnapshot(Effect.OpenBackupSnapshot request, SnapshotSource source) {}

    private final StoreExecutor.Core core;
    private final AtomicLong requestIds = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<OpenSnapshot>>> pending = new ConcurrentHashMap<>();

    SnapshotReader(StoreExecutor.Core core) {
        this.core = core;
    }

    /** Reads the replica's applied state on this thread; empty if there is no whole one now. */
    <T> Optional<T> read(int partition, Function<OpenSnapshot, T> reading) {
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

    /** Hands a snapshot to whoever still waits for it. */
    void deliver(Effect.OpenBackupSnapshot wanted, SnapshotSource source) {
        CompletableFuture<Optional<OpenSnapshot>> snapshot = pending.get(wanted.requestId());
        if (snapshot == null || !snapshot.complete(Optional.of(new OpenSnapshot(wanted, source)))) {
            source.close();
        }
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }
}

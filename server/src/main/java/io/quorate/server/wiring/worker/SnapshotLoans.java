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
final class SnapshotLoans {
    private static final long WAIT_SECONDS = 60;

    /** A replica's state after the entry that {@code of} names. */
    record Loan(Effect.LendSnapshot of, SnapshotSource source) {}

    private final StoreDesk.Core core;
    private final AtomicLong tickets = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<Loan>>> loans = new ConcurrentHashMap<>();

    SnapshotLoans(StoreDesk.Core core) {
        this.core = core;
    }

    /** Reads the replica's applied state on this thread; empty if there is no whole one now. */
    <T> Optional<T> read(int partition, Function<Loan, T> reading) {
        long ticket = tickets.incrementAndGet();
        CompletableFuture<Optional<Loan>> loan = new CompletableFuture<>();
        loans.put(ticket, loan);
        core.act(running -> {
            if (!running.backup(Clock.SYSTEM.now()).lend(partition, ticket)) {
                loan.complete(Optional.empty());
            }
        });
        try {
            return loan.get(WAIT_SECONDS, TimeUnit.SECONDS).map(reading);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException storeIsBusy) {
            return Optional.empty();
        } finally {
            loan.complete(Optional.empty());
            loan.join().ifPresent(lent -> lent.source().close());
            loans.remove(ticket);
        }
    }

    /** Hands a snapshot to whoever still waits for it. */
    void lend(Effect.LendSnapshot wanted, SnapshotSource source) {
        CompletableFuture<Optional<Loan>> loan = loans.get(wanted.ticket());
        if (loan == null || !loan.complete(Optional.of(new Loan(wanted, source)))) {
            source.close();
        }
    }

    boolean isEmpty() {
        return loans.isEmpty();
    }
}

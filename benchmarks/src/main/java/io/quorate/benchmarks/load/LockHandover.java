package io.quorate.benchmarks.load;

import io.quorate.client.QuorateClient;
import io.quorate.client.lock.DistributedLock;
import io.quorate.client.lock.Lease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Measures the time from the release of a lock until the client that waits for it has it. */
public final class LockHandover {
    /** How long the next holder has waited. */
    public static final Duration PAUSE = Duration.ofMillis(25);

    /** Short, so that the JIT compilers see many handovers. */
    private static final Duration WARM_UP_PAUSE = Duration.ofMillis(1);

    private static final long TIMEOUT_SECONDS = 30;

    private record Acquired(Lease lease, long nanos) {}

    private Lease held;

    private LockHandover(Lease held) {
        this.held = held;
    }

    public static LoadResult measure(String controller, Timing timing, MeasurementListener listener) {
        try (QuorateClient one = QuorateClient.builder().address(controller).build();
                QuorateClient other =
                        QuorateClient.builder().address(controller).build();
                ExecutorService waiter = Executors.newSingleThreadExecutor()) {
            List<DistributedLock> locks = List.of(other.lock("benchmark"), one.lock("benchmark"));
            LockHandover lock = new LockHandover(locks.getLast().acquire());
            LoadResult result = LoadResult.sample(
                    "lock",
                    timing,
                    listener,
                    (turn, isWarmUp) ->
                            lock.handOver(waiter, locks.get((int) (turn % 2)), isWarmUp ? WARM_UP_PAUSE : PAUSE));
            lock.held.close();
            return result;
        } catch (InterruptedException e) {
            throw new LostServerException("Interrupted.", e);
        }
    }

    private long handOver(ExecutorService waiter, DistributedLock next, Duration pause) {
        Future<Acquired> waiting = waiter.submit(() -> new Acquired(next.acquire(), System.nanoTime()));
        try {
            Thread.sleep(pause);
            long releasedNanos = System.nanoTime();
            held.close();
            Acquired acquired = waiting.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            held = acquired.lease();
            return acquired.nanos() - releasedNanos;
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new LostServerException("The lock was not handed over: " + e, e);
        }
    }
}

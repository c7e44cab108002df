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
import org.HdrHistogram.Histogram;

/** Measures the time from the release of a lock until the client that waits for it has it. */
public final class LockHandover {
    /** How long the next holder has waited. */
    public static final Duration PAUSE = Duration.ofMillis(25);

    /** Short, so that the JIT compilers see many handovers. */
    private static final Duration WARM_UP_PAUSE = Duration.ofMillis(1);

    private static final int SIGNIFICANT_DIGITS = 3;
    private static final long TIMEOUT_SECONDS = 30;

    private record Acquired(Lease lease, long nanos) {}

    private LockHandover() {}

    public static LoadResult measure(String controller, Timing timing, MeasurementListener listener) {
        try (QuorateClient one = QuorateClient.builder().address(controller).build();
                QuorateClient other =
                        QuorateClient.builder().address(controller).build();
                ExecutorService waiter = Executors.newSingleThreadExecutor()) {
            List<DistributedLock> locks = List.of(one.lock("benchmark"), other.lock("benchmark"));
            Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
            Lease held = locks.getFirst().acquire();
            long measuredFrom = System.nanoTime() + timing.warmUp().toNanos();
            listener.onStart();
            for (int turn = 1;
                    System.nanoTime() - measuredFrom < timing.measured().toNanos();
                    turn++) {
                DistributedLock next = locks.get(turn % 2);
                Future<Acquired> waiting = waiter.submit(() -> new Acquired(next.acquire(), System.nanoTime()));
                Thread.sleep(System.nanoTime() - measuredFrom < 0 ? WARM_UP_PAUSE : PAUSE);
                long releasedNanos = System.nanoTime();
                held.close();
                Acquired acquired = waiting.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                held = acquired.lease();
                if (releasedNanos - measuredFrom >= 0) {
                    nanos.recordValue(acquired.nanos() - releasedNanos);
                }
            }
            listener.onEnd();
            held.close();
            double seconds = timing.measured().toMillis() / 1e3;
            return new LoadResult(
                    "lock",
                    seconds,
                    nanos.getTotalCount(),
                    nanos.getTotalCount() / seconds,
                    0,
                    0,
                    0,
                    LoadResult.Latency.of(nanos),
                    "");
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new LostServerException("The lock was not handed over: " + e, e);
        }
    }
}

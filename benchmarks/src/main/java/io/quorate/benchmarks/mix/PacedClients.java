package io.quorate.benchmarks.mix;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.benchmarks.stores.Store;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A pool of connections to the first server, which sends requests on a schedule that does not depend on the replies.
 * Latency counts from when a request was due. If its server closes it, a connection moves to the next server, as behind a
 * load balancer, and repeats its request.
 */
public final class PacedClients implements AutoCloseable {
    private static final int CONNECTIONS = 32;
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_ERRORS = 10_000;

    /** Time for all threads to start and connect. */
    private static final Duration LEAD = Duration.ofMillis(500);

    private final Store store;
    private final ToLongFunction<SplittableRandom> gapNanos;
    private final SplittableRandom arrivals = new SplittableRandom(CONNECTIONS);
    private final Function<SplittableRandom, Consumer<Jedis>> commands;
    private final Recorder nanos = new Recorder(3);
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final long startNanos = System.nanoTime() + LEAD.toNanos();
    private final ClientThreads threads = new ClientThreads(Thread.ofPlatform().daemon());
    private long dueNanos;
    private volatile long endNanos = Long.MAX_VALUE;

    /** @param gapNanos chooses the time between two requests */
    public PacedClients(
            Store store,
            ToLongFunction<SplittableRandom> gapNanos,
            Function<SplittableRandom, Consumer<Jedis>> commands) {
        this.store = store;
        this.gapNanos = gapNanos;
        this.commands = commands;
        IntStream.range(0, CONNECTIONS).forEach(number -> threads.start(new Client(number)));
    }

    /** Returns the latencies since the previous call. */
    public Histogram takeNanos() {
        return nanos.getIntervalHistogram();
    }

    /** Returns the errors since the previous call. */
    public List<String> takeErrors() {
        return Stream.generate(errors::poll).takeWhile(error -> error != null).toList();
    }

    /** Throws {@link IllegalStateException} if there were errors since the previous call. */
    public void requireNoErrors() {
        List<String> found = takeErrors();
        if (!found.isEmpty()) {
            throw new IllegalStateException("%,d errors, the first: %s".formatted(found.size(), found.getFirst()));
        }
    }

    /** Takes the next request of the schedule, and returns how long after the start it is due. */
    private synchronized long takeDueNanos() {
        dueNanos += gapNanos.applyAsLong(arrivals);
        return dueNanos;
    }

    /** Waits until this long after the start of the schedule. */
    void awaitElapsed(long elapsedNanos) {
        for (long left; (left = startNanos + elapsedNanos - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
    }

    private final class Client implements Runnable {
        private final int number;
        private int server;
        private Jedis redis = store.connect();

        Client(int number) {
            this.number = number;
        }

        @Override
        public void run() {
            SplittableRandom random = new SplittableRandom(number);
            for (long due; (due = takeDueNanos()) < endNanos; ) {
                Consumer<Jedis> next = commands.apply(random);
                awaitElapsed(due);
                try {
                    send(next);
                } catch (JedisException | IllegalStateException failed) {
                    if (errors.size() < MAX_ERRORS) {
                        errors.add(String.valueOf(failed.getMessage()));
                    }
                }
                nanos.recordValue(System.nanoTime() - startNanos - due);
            }
            redis.close();
        }

        private void send(Consumer<Jedis> command) {
            for (int attempt = 1; ; attempt++) {
                try {
                    if (redis.isBroken()) {
                        redis = store.connect(++server % store.servers() + 1);
                    }
                    command.accept(redis);
                    return;
                } catch (JedisConnectionException lost) {
                    if (attempt == MAX_ATTEMPTS) {
                        throw lost;
                    }
                }
            }
        }
    }

    /** Returns when all requests that are due have been answered. */
    @Override
    public void close() {
        endNanos = System.nanoTime() - startNanos;
        threads.close();
    }
}

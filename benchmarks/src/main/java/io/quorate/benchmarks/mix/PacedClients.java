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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Connections to the first server that send commands on a fixed schedule. Latency counts from when a command was due. If
 * its server closes it, a connection moves to the next server, as behind a load balancer, and repeats its command.
 */
public final class PacedClients implements AutoCloseable {
    private static final int CONNECTIONS = 32;
    private static final int PER_SECOND = 2_000;
    private static final long INTERVAL_NANOS = 1_000_000_000L / PER_SECOND;
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_ERRORS = 10_000;

    /** Time for all threads to start and connect. */
    private static final Duration LEAD = Duration.ofMillis(500);

    private final Store store;
    private final int servers;
    private final Function<SplittableRandom, Consumer<Jedis>> commands;
    private final Recorder nanos = new Recorder(3);
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final long startNanos = System.nanoTime() + LEAD.toNanos();
    private final ClientThreads threads = new ClientThreads(Thread.ofPlatform().daemon());

    public PacedClients(Store store, int servers, Function<SplittableRandom, Consumer<Jedis>> commands) {
        this.store = store;
        this.servers = servers;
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

    /** Waits until this long after the first command was due. */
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
            for (long command = number; !threads.isStopped(); command += CONNECTIONS) {
                Consumer<Jedis> next = commands.apply(random);
                awaitElapsed(command * INTERVAL_NANOS);
                try {
                    send(next);
                } catch (JedisException | IllegalStateException failed) {
                    if (errors.size() < MAX_ERRORS) {
                        errors.add(String.valueOf(failed.getMessage()));
                    }
                }
                nanos.recordValue(System.nanoTime() - startNanos - command * INTERVAL_NANOS);
            }
            redis.close();
        }

        private void send(Consumer<Jedis> command) {
            for (int attempt = 1; ; attempt++) {
                try {
                    if (redis.isBroken()) {
                        redis = store.connect(++server % servers + 1);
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

    @Override
    public void close() {
        threads.close();
    }
}

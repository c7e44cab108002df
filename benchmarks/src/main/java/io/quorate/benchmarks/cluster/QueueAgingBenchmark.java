package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.CollectionType;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.report.Summary;
import io.quorate.benchmarks.wire.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.resps.Tuple;

/**
 * Compares a queue that many elements have passed through with a new one. The new queue is measured both before and
 * after that traffic, because deleted records could slow down the whole store.
 */
public final class QueueAgingBenchmark {
    /** A queue is never empty, so that its key is never deleted, and it spans many pages. */
    private static final int BACKLOG = 10_000;

    private static final int ELEMENTS_PER_COMMAND = 250;
    private static final int PAIRS_IN_FLIGHT = 32;
    private static final int ROUNDS = 3;

    private final Content ids = new Content(Content.STAMP_BYTES);
    private final Jedis redis;
    private final CollectionType type;
    private final Duration measured;

    /**
     * @param type a list or a sorted set
     * @param measured the duration of one measurement
     */
    public QueueAgingBenchmark(Jedis redis, CollectionType type, Duration measured) {
        this.redis = redis;
        this.type = type;
        this.measured = measured;
    }

    /** Passes at least this many elements through a queue, and returns the result as a line of text. */
    public String run(int elements) {
        Queue warmUp = new Queue("warm-up");
        IntStream.range(0, ROUNDS).forEach(_ -> warmUp.rate());
        double before = Summary.of(Stream.generate(() -> new Queue("new").rate())
                        .limit(ROUNDS)
                        .toList())
                .median();
        Queue aged = new Queue("aged");
        long startNanos = System.nanoTime();
        while (aged.popped < elements) {
            aged.pass(ELEMENTS_PER_COMMAND);
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<Double> agedRates = new ArrayList<>();
        List<Double> newRates = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            agedRates.add(aged.rate());
            newRates.add(new Queue("new").rate());
        }
        double rate = Summary.of(agedRates).median();
        return String.format(
                Locale.ROOT,
                "%s after %,d elements in %.0f s: %,.0f elements/s, %.2f of a new queue before them and %.2f of one after them",
                type,
                elements,
                seconds,
                rate,
                rate / before,
                rate / Summary.of(newRates).median());
    }

    /** A queue of consecutive numbers. */
    private final class Queue {
        private final String key;
        private long popped;

        Queue(String key) {
            this.key = key;
            type.fill(redis, key, BACKLOG, ids);
        }

        /** Returns the elements per second, with one element in each command. */
        double rate() {
            long first = popped;
            long startNanos = System.nanoTime();
            while (System.nanoTime() - startNanos < measured.toNanos()) {
                pass(1);
            }
            return (popped - first) * 1e9 / (System.nanoTime() - startNanos);
        }

        /** Sends one pipeline of pushes and pops, and verifies the popped elements. */
        void pass(int count) {
            Pipeline pipeline = redis.pipelined();
            List<Supplier<List<String>>> pops = new ArrayList<>();
            for (long i = 0; i < PAIRS_IN_FLIGHT; i++) {
                type.add(pipeline, key, popped + BACKLOG + i * count, count, ids);
                pops.add(pop(pipeline, count));
            }
            CollectionType.sync(pipeline);
            for (Supplier<List<String>> pop : pops) {
                if (!LongStream.range(popped, popped + count)
                        .mapToObj(Content::member)
                        .toList()
                        .equals(pop.get())) {
                    throw new LostWriteException("The %s returned wrong elements after %,d.".formatted(type, popped));
                }
                popped += count;
            }
        }

        private Supplier<List<String>> pop(Pipeline pipeline, int count) {
            if (type == CollectionType.LIST) {
                return pipeline.lpop(key, count);
            }
            Response<List<Tuple>> tuples = pipeline.zpopmin(key, count);
            return () -> tuples.get().stream().map(Tuple::getElement).toList();
        }
    }
}

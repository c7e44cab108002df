package io.quorate.benchmarks.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates load on one store and tracks the acknowledged writes. Every run terminates: an unreachable or unresponsive
 * store causes a {@link LostServerException}. Not thread-safe.
 */
public final class LoadGenerator {
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration FILL_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration FILL_TIMEOUT_PER_KEY = Duration.ofNanos(500_000);
    private static final Load FILL = new Load(Action.PUT, 256, 1);

    /** The approximate number of keys to read back. */
    private static final int VERIFIED_KEYS = 20_000;

    private static final int DESCRIBED_KEYS = 10;

    private final Routing routing;
    private final CodecFactory codecFactory;
    private final WriteTracker tracker;
    private long seed;

    private LoadGenerator(Routing routing, CodecFactory codecFactory, WriteTracker tracker) {
        this.routing = routing;
        this.codecFactory = codecFactory;
        this.tracker = tracker;
    }

    public static LoadGenerator over(Routing routing, CodecFactory codecFactory, int keys) {
        return new LoadGenerator(routing, codecFactory, new WriteTracker(keys, System.currentTimeMillis()));
    }

    /** Returns a generator with another routing or protocol that shares this one's keys and acknowledged writes. */
    public LoadGenerator withRouting(Routing otherRouting, CodecFactory otherCodec) {
        return new LoadGenerator(otherRouting, otherCodec, tracker);
    }

    /** Returns a generator for the same servers that tracks its own writes, such as those to another database. */
    public LoadGenerator withOwnKeys(CodecFactory otherCodec, int keys) {
        return over(routing, otherCodec, keys);
    }

    public Routing routing() {
        return routing;
    }

    /** Writes every key once. */
    public void fill() {
        fill(FILL);
    }

    /** Writes every key once, with the given connections and pipeline depth. */
    public void fill(Load concurrency) {
        KeyPass pass =
                new KeyPass(Action.PUT, IntStream.range(0, tracker.keys()), tracker::started, tracker::acknowledged);
        drive(pass, concurrency, FILL_TIMEOUT.plus(FILL_TIMEOUT_PER_KEY.multipliedBy(tracker.keys())));
    }

    /** Puts the load on the store and measures it. */
    public LoadResult run(Load load, Timing timing, MeasurementListener listener) {
        TimedLoad workload = new TimedLoad(load, ++seed, tracker, timing, listener);
        drive(workload, load, timing.warmUp().plus(timing.measured()).plus(GRACE));
        return workload.result();
    }

    /** Reads a sample of the keys, and throws {@link LostWriteException} if one is older than an acknowledged write. */
    public void verify(String store) {
        int step = Math.max(1, tracker.keys() / VERIFIED_KEYS);
        IntStream sample = IntStream.iterate(0, key -> key < tracker.keys(), key -> key + step)
                .filter(key -> tracker.oldest(key) > 0);
        List<String> lost = new ArrayList<>();
        KeyPass pass = new KeyPass(
                Action.GET, sample, _ -> {}, read -> tracker.loss(read).ifPresent(lost::add));
        drive(pass, Load.READS, FILL_TIMEOUT);
        if (!lost.isEmpty()) {
            throw new LostWriteException("%s has LOST an acknowledged write of %,d keys:%n  %s"
                    .formatted(
                            store,
                            lost.size(),
                            lost.stream().limit(DESCRIBED_KEYS).collect(Collectors.joining("\n  "))));
        }
    }

    private void drive(Workload workload, Load concurrency, Duration timeout) {
        new SocketDriver(workload).run(routing, codecFactory, concurrency, timeout);
    }
}

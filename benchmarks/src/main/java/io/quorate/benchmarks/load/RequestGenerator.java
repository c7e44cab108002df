package io.quorate.benchmarks.load;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Picks the keys and operations of a workload. Not thread-safe. */
final class RequestGenerator {
    /** Scatters the hot keys over the key space. Any odd number coprime with the key count works. */
    private static final long SCATTER = 0x9E37_79B1L;

    /** The maximum number of keys in one scan. */
    static final int MAX_SCANNED = 100;

    private final WorkloadType kind;
    private final Routing routing;
    private final WriteTracker tracker;
    private final RandomGenerator random;
    private final Zipf zipf;

    RequestGenerator(WorkloadType kind, Routing routing, WriteTracker tracker, long seed) {
        this.kind = kind;
        this.routing = routing;
        this.tracker = tracker;
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        this.zipf = new Zipf(kind.skew() == WorkloadType.Skew.NONE ? 1 : tracker.keys());
    }

    /** Fills in the connection's next request. */
    void draw(int connection, Request request) {
        request.action = kind.action(random.nextInt(100));
        if (request.action == Action.INSERT) {
            request.key = tracker.insert();
            return;
        }
        request.count = request.action == Action.SCAN ? 1 + random.nextInt(MAX_SCANNED) : 0;
        List<Integer> own = routing.keys(connection);
        int keys = own.isEmpty() ? tracker.keys() : own.size();
        int pickIndex = pickIndex(keys);
        request.key = own.isEmpty() ? pickIndex : own.get(pickIndex);
    }

    private int pickIndex(int keys) {
        return switch (kind.skew()) {
            case NONE -> random.nextInt(keys);
            case ZIPFIAN -> (int) (zipf.next(random) * SCATTER % keys);
            case LATEST -> keys - 1 - Math.min(keys - 1, zipf.next(random));
        };
    }
}

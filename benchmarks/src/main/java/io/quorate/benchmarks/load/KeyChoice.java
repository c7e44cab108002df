package io.quorate.benchmarks.load;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Picks the keys and operations of a workload. Not thread-safe. */
final class KeyChoice {
    /** Scatters the hot keys over the key space. Any odd number coprime with the key count works. */
    private static final long SCATTER = 0x9E37_79B1L;

    /** The maximum number of keys in one scan. */
    static final int MAX_SCANNED = 100;

    private final WorkloadType kind;
    private final Routing spread;
    private final WriteTracker ledger;
    private final RandomGenerator random;
    private final Zipf zipf;

    KeyChoice(WorkloadType kind, Routing spread, WriteTracker ledger, long seed) {
        this.kind = kind;
        this.spread = spread;
        this.ledger = ledger;
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        this.zipf = new Zipf(kind.skew() == WorkloadType.Skew.NONE ? 1 : ledger.keys());
    }

    /** Fills in the connection's next request. */
    void draw(int connection, Request request) {
        request.action = kind.action(random.nextInt(100));
        if (request.action == Action.INSERT) {
            request.key = ledger.insert();
            return;
        }
        request.count = request.action == Action.SCAN ? 1 + random.nextInt(MAX_SCANNED) : 0;
        List<Integer> own = spread.keys(connection);
        int keys = own.isEmpty() ? ledger.keys() : own.size();
        int place = place(keys);
        request.key = own.isEmpty() ? place : own.get(place);
    }

    private int place(int keys) {
        return switch (kind.skew()) {
            case NONE -> random.nextInt(keys);
            case FAVOURITES -> (int) (zipf.next(random) * SCATTER % keys);
            case LATEST -> keys - 1 - Math.min(keys - 1, zipf.next(random));
        };
    }
}

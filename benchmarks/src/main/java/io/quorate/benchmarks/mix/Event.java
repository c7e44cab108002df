package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.load.LargeData;
import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.wire.Content;
import io.quorate.platform.threads.Pause;
import java.util.Locale;
import java.util.SplittableRandom;
import redis.clients.jedis.Jedis;

/** What happens beside the load. An operator's task concerns only Quorate, and begins after the warm-up. */
public enum Event {
    NONE,

    /** In each round, one of three large commands. */
    LARGE,

    /** After the warm-up, another client writes new keys to the same database as fast as it can. */
    LOAD,

    BACKUP,

    /** Of the node that leads the load's database. */
    DRAIN,

    /** Of each node in turn, as in a rolling upgrade. */
    RESTART;

    private static final int SIZE = 300_000;
    private static final int LOADED_KEYS = 1_000_000;
    private static final int LOADED_KEY_BYTES = 16;
    private static final int LOADED_VALUE_BYTES = 1_000;
    private static final String SCORES = "scores";
    private static final String LIST = "list";

    /** What docs/operations.md#upgrading allows a restarted node. */
    private static final long WARM_UP_MILLIS = 25_000;

    /** Returns the fewest nodes with which it can happen. */
    public int minNodes() {
        return this == DRAIN ? 4 : this == RESTART ? 3 : 1;
    }

    void load(Jedis redis) {
        if (this == LARGE) {
            LargeData.BOARD.load(redis, SCORES, SIZE);
            LargeData.WIDE_LIST.load(redis, LIST, SIZE);
        }
    }

    /** Does what is due in a round. Round 0 is the warm-up. */
    void run(Store store, int round) {
        if (this == LARGE) {
            runLargeCommand(store, round);
        } else if (round == 1 && this == LOAD) {
            runBulkLoad(store);
        } else if (round == 1 && store instanceof ServeStore cluster) {
            switch (this) {
                case BACKUP -> cluster.run("backup", "start", cluster.process(1).directory() + "/backup");
                case DRAIN -> cluster.run("drain", "n" + cluster.leader(1));
                case RESTART -> {
                    for (int node = 1; node <= cluster.servers(); node++) {
                        cluster.restart(node);
                        Pause.millis(WARM_UP_MILLIS);
                    }
                }
                case NONE, LARGE, LOAD -> {}
            }
        }
    }

    private static void runBulkLoad(Store store) {
        SplittableRandom random = new SplittableRandom(1);
        try (Jedis redis = store.connect()) {
            LargeData.pipelined(
                    redis,
                    LOADED_KEYS,
                    (pipeline, _) -> pipeline.set(
                            Content.hex(random, LOADED_KEY_BYTES), Content.hex(random, LOADED_VALUE_BYTES)));
        }
    }

    private static void runLargeCommand(Store store, int round) {
        try (Jedis redis = store.connect()) {
            LargeOperation.Call call = switch (round % 3) {
                case 1 -> LargeOperation.ZUNIONSTORE_BOARD.prepare(redis, SCORES, SIZE);
                case 2 -> LargeOperation.ZREMRANGEBYRANK.prepare(redis, LargeOperation.RESULT, SIZE);
                default -> LargeOperation.LREM_WIDE.prepare(redis, LIST, SIZE);
            };
            call.check(call.send());
        }
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

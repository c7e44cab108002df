package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.cluster.ClusterOperator;
import io.quorate.benchmarks.load.LargeData;
import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.wire.Content;
import io.quorate.core.key.Database;
import java.time.Duration;
import java.util.Locale;
import java.util.SplittableRandom;
import redis.clients.jedis.Jedis;

/** What happens beside the load. An operator's task concerns only Quorate, and begins after the warm-up. */
public enum Event {
    NONE,

    /** In each minute, one of three large commands. */
    LARGE,

    /** After the warm-up, another client writes new keys to the same database as fast as it can. */
    LOAD,

    BACKUP,

    /** Of the worker that leads the load's database. */
    DRAIN,

    /** Of each worker in turn, as in a rolling upgrade. */
    RESTART;

    private static final int SIZE = 300_000;
    private static final int LOADED_KEYS = 1_000_000;
    private static final int LOADED_KEY_BYTES = 16;
    private static final int LOADED_VALUE_BYTES = 1_000;
    private static final String SCORES = "scores";
    private static final String LIST = "list";
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    /** Whether it is an operator's task on the nodes of {@code quorate up}. */
    public boolean needsUp() {
        return this == BACKUP || this == DRAIN || this == RESTART;
    }

    void load(Jedis redis) {
        if (this == LARGE) {
            LargeData.BOARD.load(redis, SCORES, SIZE);
            LargeData.WIDE_LIST.load(redis, LIST, SIZE);
        }
    }

    /** Does what is due in a minute, which is counted from 1. */
    void run(Store store, int minute) {
        if (this == LARGE) {
            runLargeCommand(store, minute);
        } else if (minute == MixReport.WARM_UP_MINUTES + 1 && this == LOAD) {
            runBulkLoad(store);
        } else if (minute == MixReport.WARM_UP_MINUTES + 1 && store instanceof QuorateStore cluster) {
            switch (this) {
                case BACKUP -> cluster.run(TIMEOUT, "backup", "start", cluster.data() + "-backup");
                case DRAIN ->
                    cluster.run(TIMEOUT, "drain", LeaderMap.leader(cluster.controller(), new Database(1).prefix()));
                case RESTART -> new ClusterOperator(cluster).restartWorkers();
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

    private static void runLargeCommand(Store store, int minute) {
        try (Jedis redis = store.connect()) {
            LargeOperation.Call call = switch (minute % 3) {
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

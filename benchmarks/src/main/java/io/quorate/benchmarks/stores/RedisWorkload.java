package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.PublishLatency;
import java.util.Locale;

/** The workloads of {@code bench redis}, in the order in which they run. */
public enum RedisWorkload {
    SET(Rival.BASELINES, "`SET` of random keys in database 0; 64 connections"),
    GET(Rival.BASELINES, "`GET` of random keys in database 0; 64 connections"),
    PUBLISH(
            Rival.NONE,
            "from `PUBLISH` at one worker to delivery at another; %d channels in turn, one message at a time, %d ms apart"
                    .formatted(PublishLatency.CHANNELS, PublishLatency.PAUSE.toMillis())),
    PIPELINE_SET(Rival.STANDALONE, "`SET` of random keys in database 1; one connection, 1,000 commands in flight"),
    PIPELINE_INCR(Rival.STANDALONE, "`INCR` of one key in database 1; one connection, 1,000 commands in flight"),
    /** Runs last, because its keys expire in the background. */
    LIMITER(
            Rival.REPLICATED,
            "`EVALSHA` of a rate limiter (`INCR`, `PEXPIRE` of a new key, `PTTL`) on random keys in database 0; 64"
                    + " connections; Redis or Valkey has two replicas");

    /** What a workload compares Quorate with. */
    enum Rival {
        /** Earlier builds of Quorate. */
        BASELINES,
        NONE,
        /** Redis or Valkey without replicas. */
        STANDALONE,
        /** Redis or Valkey that waits for a replica. */
        REPLICATED
    }

    private final Rival rival;
    private final String description;

    RedisWorkload(Rival rival, String description) {
        this.rival = rival;
        this.description = description;
    }

    Rival rival() {
        return rival;
    }

    /** The description in reports. */
    public String description() {
        return description;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

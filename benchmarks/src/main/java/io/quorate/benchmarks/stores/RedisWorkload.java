package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.DeliveryLatency;
import io.quorate.benchmarks.load.LockHandover;
import java.util.Locale;

/** The workloads of {@code bench redis}, in the order in which they run. */
public enum RedisWorkload {
    SET(Reference.BASELINES, "`SET` of random keys in database 0; 64 connections"),
    GET(Reference.BASELINES, "`GET` of random keys in database 0; 64 connections"),
    MGET(Reference.BASELINES, "`MGET` of 10 random keys in database 0; 64 connections"),
    MSET(Reference.BASELINES, "`MSET` of 10 random keys in database 0; 64 connections"),
    TRANSFER(
            Reference.WRITES_AND_ETCD,
            "`MULTI`, `DECR`, `INCR`, `EXEC` on two random keys of different partitions; 64 connections; etcd gets one transaction with two puts, without the read that a transfer needs there"),
    HOT_TRANSFER(Reference.NONE, "the same on 10 keys"),
    LOCK(
            Reference.NONE,
            "from the release of a lock by one Java client to its acquisition by another that has waited for %d ms"
                    .formatted(LockHandover.PAUSE.toMillis())),
    PUBLISH(
            Reference.NONE,
            "from `PUBLISH` at one worker to delivery at another; %d channels in turn, one message at a time, %d ms apart"
                    .formatted(DeliveryLatency.CHANNELS, DeliveryLatency.PAUSE.toMillis())),
    BLPOP(
            Reference.NONE,
            "from `RPUSH` at one worker to the reply of a `BLPOP` that has blocked at another for %d ms; %d lists of database 0 in turn"
                    .formatted(DeliveryLatency.PAUSE.toMillis(), DeliveryLatency.CHANNELS)),
    PIPELINE_SET(Reference.STANDALONE, "`SET` of random keys in database 1; one connection, 1,000 commands in flight"),
    PIPELINE_INCR(Reference.STANDALONE, "`INCR` of one key in database 1; one connection, 1,000 commands in flight"),
    BULLMQ(
            Reference.ASYNCHRONOUS,
            "completed BullMQ jobs in database 1; one Node.js process adds them one by one, 64 at a time, and runs them"
                    + " with a concurrency of 64; the latency is that of `add`"),
    LARGE_HSET(Reference.SMALL, "`HSET` of a random existing field of one hash in database 1; 64 connections"),
    LARGE_LMOVE(Reference.SMALL, "`LMOVE` from the head of one list in database 1 to its tail; 64 connections"),
    LARGE_ZINCRBY(Reference.SMALL, "`ZINCRBY` of a random member of one sorted set in database 1; 64 connections"),
    LARGE_ZRANK(Reference.SMALL, "`ZRANK` of a random member of the same sorted set; 64 connections"),
    HSET(
            Reference.REPLICATED,
            "`HSET` of one hash in database 1, with as many random fields as there are keys; 64 connections"),
    LPUSH(Reference.REPLICATED, "`LPUSH` to one list in database 1; 64 connections"),
    LPOP(
            Reference.REPLICATED,
            "`LPOP` from one filled list in database 1, where a nil reply fails the run; 64 connections"),
    SADD(Reference.REPLICATED, "`SADD` of new random members to one set in database 1; 64 connections"),
    ZADD(
            Reference.REPLICATED,
            "`ZADD` of random scores to one sorted set in database 1, with as many random members as there are keys; 64 connections"),
    /** Runs last, because its keys expire in the background. */
    LIMITER(
            Reference.REPLICATED,
            "`EVALSHA` of a rate limiter (`INCR`, `PEXPIRE` of a new key, `PTTL`) on random keys in database 0; 64"
                    + " connections; Redis or Valkey has two replicas");

    /** What a workload compares Quorate with. */
    enum Reference {
        /** Earlier builds of Quorate. */
        BASELINES,
        NONE,
        /** Single writes to the same cluster, and etcd. */
        WRITES_AND_ETCD,
        /** Redis or Valkey without replicas. */
        STANDALONE,
        /** Redis or Valkey with replicas that it does not wait for. */
        ASYNCHRONOUS,
        /** The same cluster, with a small collection. */
        SMALL,
        /** Redis or Valkey that waits for a replica. */
        REPLICATED
    }

    private final Reference reference;
    private final String description;

    RedisWorkload(Reference reference, String description) {
        this.reference = reference;
        this.description = description;
    }

    Reference reference() {
        return reference;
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

package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Redis clients that increment counters with a Lua script, two at each worker, and check that every call counts once.
 *
 * <p>A counter belongs to one client, which starts a new one after a call with an unknown outcome. Every reply must
 * therefore be exactly one more than the previous one.
 */
final class ScriptCounters extends RedisWorkload {
    static final String KEY_PREFIX = "script/";
    private static final String INCREMENT = "return redis.call('INCR', KEYS[1])";
    private static final String READ = "return tonumber(redis.call('GET', KEYS[1]) or 0)";
    private static final int DATABASES = 2;
    private static final int MAX_PIPELINE = 3;
    private static final long PAUSE_MILLIS = 50;

    /** Confined to its client's thread until that has ended. */
    private static final class Counter {
        final int database;
        final String key;
        long acknowledged;

        /** Includes the calls in flight. */
        long unknown;

        Counter(int database, String key) {
            this.database = database;
            this.key = key;
        }
    }

    private final Queue<Counter> counters = new ConcurrentLinkedQueue<>();

    ScriptCounters(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            IntStream.range(0, DATABASES)
                    .forEach(database -> startClient(worker, database, (connection, generation) -> {
                        Counter counter = new Counter(database, KEY_PREFIX + worker + "/" + generation);
                        counters.add(counter);
                        increment(connection, counter);
                    }));
        }
    }

    /** Increments the counter until the run ends or an outcome is unknown. */
    private void increment(RedisConnection connection, Counter counter) throws IOException {
        for (int turn = 0; !isStopped(); turn++) {
            long sentNanos = System.nanoTime();
            counter.unknown = 1L + turn % MAX_PIPELINE;
            connection.send((int) counter.unknown, "EVAL", INCREMENT, "1", counter.key);
            for (; counter.unknown > 0; counter.unknown--) {
                String reply = connection.read();
                if (reply.equals(":" + (counter.acknowledged + 1))) {
                    counter.acknowledged++;
                    count("applied");
                } else if (isRejection(reply)) {
                    count("not applied");
                } else {
                    checkUnknown(
                            "a script that increments " + counter.key + " from " + counter.acknowledged,
                            reply,
                            sentNanos);
                    return;
                }
            }
            Pause.millis(PAUSE_MILLIS);
        }
    }

    /** Checks the final value of every counter. */
    @Override
    void check() {
        IntStream.range(0, DATABASES)
                .forEach(database -> read("the counters of database " + database, database, connection -> {
                    for (Counter counter : counters) {
                        if (counter.database == database) {
                            check(counter, connection.call("EVAL_RO", READ, "1", counter.key));
                        }
                    }
                }));
        violations.require(counted("applied") > 0, "no script was acknowledged");
    }

    private void check(Counter counter, String reply) {
        count("unknown", counter.unknown);
        if (LongStream.rangeClosed(0, counter.unknown)
                .noneMatch(applied -> reply.equals(":" + (counter.acknowledged + applied)))) {
            violations.violation("the counter %s of database %d is '%s' after %d acknowledged and %d unknown scripts"
                    .formatted(counter.key, counter.database, reply, counter.acknowledged, counter.unknown));
        }
    }
}

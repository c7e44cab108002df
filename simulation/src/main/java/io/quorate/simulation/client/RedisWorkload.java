package io.quorate.simulation.client;

import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;

/** Generates Redis pipelines. They use few keys, so that most of them change a key twice and span several entries. */
final class RedisWorkload {

    private static final int MAX_CALLS = 6;
    private static final int MAX_TTL_MILLIS = 3_000;
    private static final double MESSAGES = 0.2;
    private static final double FLUSHES = 0.01;
    private static final double SETTINGS = 0.01;
    private static final double WIDE = 0.01;

    /** More keys than a leader loads at a time. */
    private static final int ABSENT_KEYS = 70;

    /** Calls for one partition and database. */
    record Pipeline(int partition, List<RedisCall> calls) {}

    private final Timeline time;
    private final ReplicaChecks invariants;
    private final int partitions;
    private final List<RedisDatabase> databases;
    private long tokens;

    RedisWorkload(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.time = cluster.time;
        this.invariants = invariants;
        this.partitions = cluster.topology().partitions();
        this.databases = RedisDatabase.all(cluster);
    }

    Pipeline next() {
        RedisDatabase first = databases.getFirst();
        if (time.chance(MESSAGES)) {
            return new Pipeline(
                    time.random().nextInt(partitions), List.of(call(RedisCall.Kind.PUBLISH, first, "news")));
        }
        if (time.chance(FLUSHES)) {
            RedisDatabase flushed = databases.getLast();
            return new Pipeline(flushed.partition, List.of(call(RedisCall.Kind.FLUSH, flushed, "")));
        }
        RedisDatabase database = time.any(databases);
        if (time.chance(SETTINGS)) {
            return new Pipeline(database.partition, List.of(call(RedisCall.Kind.CONFIGURE, first, "")));
        }
        List<RedisCall> calls = new ArrayList<>();
        int absentKeys = time.chance(WIDE) ? ABSENT_KEYS : 0;
        for (int i = 0; i < absentKeys; i++) {
            calls.add(call(RedisCall.Kind.GET, database, "absent-" + i));
        }
        for (int i = time.random().nextInt(MAX_CALLS); i >= 0; i--) {
            calls.add(anyCall(database));
        }
        return new Pipeline(database.partition, calls);
    }

    private RedisCall anyCall(RedisDatabase database) {
        return switch (time.random().nextInt(12)) {
            case 0, 1 -> call(RedisCall.Kind.GET, database, "value");
            case 2 -> call(RedisCall.Kind.GET, database, time.chance(0.5) ? "count" : "lock");
            case 3 -> call(RedisCall.Kind.SET, database, "value");
            case 4 -> call(RedisCall.Kind.SWAP, database, "value");
            case 5, 6, 7 -> call(RedisCall.Kind.LOCK, database, "lock");
            case 8, 9 -> call(RedisCall.Kind.SCRIPT, database, "count");
            case 10 -> call(RedisCall.Kind.TRANSACTION, database, "value");
            default -> call(RedisCall.Kind.PUBLISH, database, "news");
        };
    }

    private RedisCall call(RedisCall.Kind kind, RedisDatabase database, String name) {
        String key = database.database.isSharded() ? RedisDatabase.HASH_TAG + name : name;
        CommittedLog log = invariants.committed(database.partition);
        Revision watched = log.visible(database.stored(key), log.last())
                .map(Record::revision)
                .orElse(Revision.NONE);
        long ttlMillis = 1L + time.random().nextInt(MAX_TTL_MILLIS);
        return new RedisCall(kind, database.database, key, RedisCall.TOKEN_PREFIX + ++tokens, ttlMillis, watched);
    }
}

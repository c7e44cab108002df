package io.quorate.simulation.client;

import io.quorate.api.Revision;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.List;
import java.util.Map;

/**
 * Watches an absent key with WATCH, has it created and removed again, and checks that EXEC fails. Both the change and EXEC
 * may be long requests.
 */
final class WatchedKeys extends FeatureClient {
    private static final double SHARE = 0.015;
    private static final int KEYS = 3;

    /** Lets a key expire, or a fault happen, before EXEC. */
    private static final long MAX_PAUSE_MICROS = 200_000;

    private final List<RedisDatabase> databases;

    WatchedKeys(SimulatedCluster cluster) {
        super(cluster, SHARE, Feature.LONG_REQUESTS, Feature.PIPELINES);
        this.databases = RedisDatabase.all(cluster);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisDatabase database = time.any(databases);
        String key = RedisDatabase.HASH_TAG + "watched-" + time.random().nextInt(KEYS);
        database.send(worker, DatabaseClient.parse("WATCH " + key), false, reply -> {
            List<Reply> numbers = ((Reply.Array) reply).items();
            var watched =
                    new Revision(((Reply.Int) numbers.getFirst()).number(), ((Reply.Int) numbers.getLast()).number());
            change(database, worker, transactions(key), () -> exec(database, worker, key, watched));
        });
    }

    private List<List<String>> transactions(String key) {
        String create = "SET " + key + " value";
        return switch (time.random().nextInt(3)) {
            case 0 -> List.of(List.of(create), List.of("DEL " + key));
            case 1 -> List.of(List.of(create, "DEL " + key));
            default -> List.of(List.of(create + " PX 20"));
        };
    }

    /** Runs the transactions one after the other. */
    private void change(RedisDatabase database, SimulatedWorker worker, List<List<String>> left, Runnable then) {
        time.within(1, MAX_PAUSE_MICROS, () -> {
            if (left.isEmpty()) {
                then.run();
            } else {
                database.send(
                        worker,
                        RedisDatabase.transaction(left.getFirst(), Map.of(), isLong()),
                        true,
                        _ -> change(database, worker, left.subList(1, left.size()), then));
            }
        });
    }

    private void exec(RedisDatabase database, SimulatedWorker worker, String key, Revision watched) {
        List<String> commands = List.of("SET " + RedisDatabase.HASH_TAG + "guarded value");
        AtomicCommand exec = RedisDatabase.transaction(commands, Map.of(database.stored(key), watched), isLong());
        database.send(worker, exec, true, reply -> {
            if (!(reply instanceof Reply.NullArray)) {
                throw database.violation(
                        Invariant.CONDITIONS_FOLLOW_THE_LOG,
                        "EXEC returned %s, although %s had changed since %s".formatted(reply, key, watched));
            }
            cluster.coverage().record(Coverage.RareEvent.WATCH_NOTICED_REMOVAL);
        });
    }

    private boolean isLong() {
        return cluster.has(Feature.LONG_REQUESTS) && time.chance(0.5);
    }
}

package io.quorate.simulation.client;

import io.quorate.api.Bytes;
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

    private final RedisConnections redis;

    WatchedKeys(SimulatedCluster cluster, RedisConnections redis) {
        super(cluster, SHARE, Feature.LONG_REQUESTS, Feature.PIPELINES);
        this.redis = redis;
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisLog log = time.any(redis.shared);
        String key = RedisLog.UNCHECKED + "watched-" + time.random.nextInt(KEYS);
        redis.sendUnchecked(log, worker, DatabaseClient.parse("WATCH " + key), false, reply -> {
            List<Reply> numbers = ((Reply.Array) reply).items();
            var watched =
                    new Revision(((Reply.Int) numbers.getFirst()).number(), ((Reply.Int) numbers.getLast()).number());
            change(log, worker, transactions(key), () -> exec(log, worker, key, watched));
        });
    }

    private List<List<String>> transactions(String key) {
        String create = "SET " + key + " value";
        return switch (time.random.nextInt(3)) {
            case 0 -> List.of(List.of(create), List.of("DEL " + key));
            case 1 -> List.of(List.of(create, "DEL " + key));
            default -> List.of(List.of(create + " PX 20"));
        };
    }

    /** Runs the transactions one after the other. */
    private void change(RedisLog log, SimulatedWorker worker, List<List<String>> left, Runnable then) {
        time.within(1, MAX_PAUSE_MICROS, () -> {
            if (left.isEmpty()) {
                then.run();
            } else {
                redis.sendUnchecked(
                        log,
                        worker,
                        transaction(left.getFirst(), Map.of()),
                        true,
                        _ -> change(log, worker, left.subList(1, left.size()), then));
            }
        });
    }

    private void exec(RedisLog log, SimulatedWorker worker, String key, Revision watched) {
        List<String> commands = List.of("SET " + RedisLog.UNCHECKED + "guarded value");
        AtomicCommand exec = transaction(commands, Map.of(log.stored(key), watched));
        redis.sendUnchecked(log, worker, exec, true, reply -> {
            if (!(reply instanceof Reply.NullArray)) {
                throw log.violation(
                        Invariant.CONDITIONS_FOLLOW_THE_LOG,
                        "EXEC returned %s, although %s had changed since %s".formatted(reply, key, watched));
            }
            cluster.coverage.record(Coverage.RareEvent.WATCH_NOTICED_REMOVAL);
        });
    }

    private AtomicCommand transaction(List<String> commands, Map<Bytes, Revision> watched) {
        boolean isLong = cluster.has(Feature.LONG_REQUESTS) && time.chance(0.5);
        return DatabaseClient.transaction(commands, watched, isLong, RedisLog.HASH_TAG);
    }
}

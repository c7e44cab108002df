package io.quorate.simulation.client;

import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.simulation.client.RedisCall.Form;
import io.quorate.simulation.client.RedisConnections.Connection;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pipelines on strings, messages and flushes. They use few names, the same in each database, so that most of them change a key
 * twice and span several entries.
 */
final class PipelineWorkload extends FeatureClient {
    private static final double SHARE = 0.12;

    private static final int CONNECTIONS = 4;
    private static final double SENDS = 0.5;

    /** How often short-lived connections send to one worker in one iteration, so that it merges their requests. */
    private static final double BURSTS = 0.1;

    private static final int BURST_CONNECTIONS = 5;
    private static final int MAX_CALLS = 6;
    private static final int MAX_TTL_MILLIS = 3_000;
    private static final double MESSAGES = 0.2;
    private static final double FLUSHES = 0.04;
    private static final double SETTINGS = 0.02;
    private static final double WIDE = 0.01;

    /** More keys than a leader loads at a time. */
    private static final int ABSENT_KEYS = 70;

    /** The last two need an escape. */
    private static final List<String> NAMES =
            List.of("value", "value", "value", "value", "", ".quorate-search-indexes");

    private final RedisConnections redis;
    private final List<Connection> connections = new ArrayList<>();

    PipelineWorkload(SimulatedCluster cluster, RedisConnections redis) {
        super(cluster, SHARE, Feature.PIPELINES);
        this.redis = redis;
    }

    /** Sends pipelines on some idle connections, after replacing a lost connection by one to this worker. */
    @Override
    public void operate(SimulatedWorker any, boolean faultFree) {
        redis.subscriber.maintain(any);
        connections.removeIf(connection -> !connection.isOpen());
        if (connections.size() < CONNECTIONS) {
            connections.add(redis.new Connection(any, Feature.PIPELINES));
        }
        List<Connection> sending = new ArrayList<>(connections);
        if (time.chance(BURSTS)) {
            any.batchNextInputs();
            Stream.generate(() -> redis.new Connection(any, Feature.PIPELINES))
                    .limit(BURST_CONNECTIONS)
                    .forEach(sending::add);
        }
        for (Connection connection : sending) {
            if (connection.isIdle && time.chance(SENDS)) {
                send(connection, faultFree);
            }
        }
        if (time.chance(FLUSHES)) {
            flush(time.any(List.of(redis.shared.getLast(), redis.logs.getLast())), any);
        } else if (time.chance(SETTINGS)) {
            configure(time.any(redis.shared), any);
        }
    }

    private void send(Connection connection, boolean faultFree) {
        if (time.chance(MESSAGES)) {
            connection.send(time.any(redis.logs), List.of(publish(redis.nextToken())), faultFree);
            return;
        }
        RedisLog log = time.chance(0.25) ? redis.logs.getLast() : time.any(redis.shared);
        List<RedisCall> calls = new ArrayList<>();
        for (int left = time.chance(WIDE) ? ABSENT_KEYS : 0; left > 0; left--) {
            calls.add(call(Form.READ, redis.nextToken(), "GET", RedisLog.HASH_TAG + "absent-" + left));
        }
        for (int i = time.random.nextInt(MAX_CALLS); i >= 0; i--) {
            calls.add(anyCall(log, redis.nextToken()));
        }
        connection.send(log, calls, faultFree);
    }

    private RedisCall anyCall(RedisLog log, String token) {
        String tag = log.database.isSharded() ? RedisLog.HASH_TAG : "";
        String key = tag + time.any(NAMES);
        String count = tag + "count";
        String ttl = Integer.toString(1 + time.random.nextInt(MAX_TTL_MILLIS));
        return switch (time.random.nextInt(12)) {
            case 0 -> call(Form.READ, token, "GET", key);
            // The other databases have keys that the model lacks.
            case 1 ->
                log.hasQueues
                        ? call(Form.READ, token, "GET", key)
                        : RedisCall.of(Form.READ, token, List.of(List.of("KEYS", "*"), List.of("GET", key)));
            case 2 -> call(Form.READ, token, "GET", time.chance(0.5) ? count : tag + "lock");
            case 3 -> call(Form.COMMAND, token, "SET", key, token);
            case 4 -> call(Form.COMMAND, token, "SET", key, token, "GET");
            case 5, 6, 7 -> call(Form.COMMAND, token, "SET", tag + "lock", token, "NX", "PX", ttl);
            case 8, 9 ->
                RedisCall.of(
                        Form.SCRIPT,
                        token,
                        List.of(
                                List.of("SET", count, "0", "NX", "PX", ttl),
                                List.of("INCR", count),
                                List.of("SET", count + time.random.nextInt(2), token, "GET")));
            case 10 -> watching(log, tag + "value", token);
            default -> publish(token);
        };
    }

    private static RedisCall watching(RedisLog log, String key, String token) {
        Revision revision = log.log
                .visible(log.stored(key), log.log.last())
                .map(Record::revision)
                .orElse(Revision.NONE);
        return RedisCall.of(
                Form.TRANSACTION,
                token,
                List.of(List.of("SET", key + ":copy", token), List.of("SET", key, token, "GET")),
                List.of(),
                Optional.of(
                        new RedisCall.Watch(log.stored(key), revision, log.now().get(key))));
    }

    private static RedisCall publish(String token) {
        return call(Form.COMMAND, token, "PUBLISH", "news", token);
    }

    private static RedisCall call(Form form, String token, String... command) {
        return RedisCall.of(form, token, List.of(List.of(command)));
    }

    private void flush(RedisLog log, SimulatedWorker worker) {
        long startIndex = log.log.last();
        redis.sendUnchecked(log, worker, InternalCommands.FLUSH, true, _ -> {
            if (!log.log.wasCleared(log.database.prefix(), startIndex, log.log.last())) {
                throw log.violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, "no clear is committed for a FLUSHDB");
            }
        });
    }

    /** Changes the setting for keyspace notifications. */
    private void configure(RedisLog log, SimulatedWorker worker) {
        var events = new KeyspaceEvents(time.any(List.of("xE", "")), time.random.nextInt(1, MAX_TTL_MILLIS));
        redis.sendUnchecked(log, worker, events.toAtomicCommand(), true, _ -> {
            if (log.log
                    .state(Space.SYSTEM, SystemKeys.NOTIFICATIONS, log.log.last())
                    .isEmpty()) {
                throw log.violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, "no setting is committed for " + events);
            }
        });
    }

    @Override
    public void awaitEnd() {
        redis.subscriber.awaitEnd();
    }
}

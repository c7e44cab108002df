package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Long transactions that store one token in a group of keys and replace a list, which takes many entries. Those of
 * different groups start together, and so follow each other without a pause. Reads and restores must find one token in a
 * group.
 */
final class LargeWrites extends FeatureClient {
    private static final double SHARE = 0.02;
    private static final int GROUPS = 2;
    private static final int KEYS = 3;
    private static final String PADDING = "~".repeat(120);
    private static final String PAGED_ELEMENTS = (" " + PADDING.repeat(2)).repeat(4);

    /** How often a write also copies a collection that other clients change. */
    private static final double COPIES = 0.3;

    /** Not the list with trimmed subtrees, whose copy would take hundreds of entries. */
    private static final List<String> SOURCES = List.of(CollectionWorkload.QUEUE, CollectionWorkload.PRIORITY_QUEUE);

    private static final long MAX_READ_DELAY_MICROS = 100_000;

    private final List<RedisDatabase> databases;
    private int lastToken;

    LargeWrites(SimulatedCluster cluster) {
        super(cluster, SHARE, Feature.LONG_REQUESTS);
        this.databases = RedisDatabase.all(cluster);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisDatabase database = time.any(databases);
        int groups = 1 + time.random().nextInt(GROUPS);
        for (int group = 0; group < groups; group++) {
            database.send(worker, RedisDatabase.transaction(write(group), Map.of(), true), true, _ -> {});
        }
        time.within(1, MAX_READ_DELAY_MICROS, () -> read(database, worker, groups - 1));
    }

    private static List<String> keys(int group) {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> RedisDatabase.HASH_TAG + "large-" + group + "-" + number)
                .toList();
    }

    private List<String> write(int group) {
        String value = "large-" + ++lastToken + PADDING;
        String list = RedisDatabase.HASH_TAG + "large-" + group;
        List<String> commands = new ArrayList<>();
        keys(group).forEach(key -> commands.add("SET " + key + " " + value));
        commands.add("DEL " + list);
        commands.add(
                cluster.has(Feature.COLLECTIONS) && time.chance(COPIES)
                        ? "COPY " + time.any(SOURCES) + " " + list
                        : "RPUSH " + list + PAGED_ELEMENTS);
        return commands;
    }

    private void read(RedisDatabase database, SimulatedWorker worker, int group) {
        List<String> commands = keys(group).stream().map(key -> "GET " + key).toList();
        database.send(
                worker,
                RedisDatabase.transaction(commands, Map.of(), time.chance(0.5)),
                false,
                reply -> requireEqual(
                        database, "a read", ((Reply.Array) reply).items().subList(0, KEYS)));
    }

    @Override
    public void checkRestored(Function<Bytes, Optional<Record>> restored) {
        for (RedisDatabase database : databases) {
            for (int group = 0; group < GROUPS; group++) {
                List<Optional<String>> values = keys(group).stream()
                        .map(key -> restored.apply(database.stored(key)).map(RedisCall::text))
                        .toList();
                requireEqual(database, "a restore", values);
            }
        }
    }

    private static void requireEqual(RedisDatabase database, String reader, List<?> values) {
        if (values.stream().distinct().count() > 1) {
            throw database.violation(
                    Invariant.LARGE_WRITES_ARE_ATOMIC,
                    reader + " has a part of a write: " + values.toString().replace(PADDING, ""));
        }
    }
}

package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transactions that read two long keys, and may store one token in both. The keys differ only at their ends, and are in one
 * partition or in two. Other long keys hold a list or expire, which the checks of the log, of scans and of restores cover.
 */
final class LongNames extends FeatureClient {
    private static final double SHARE = 0.02;
    private static final double WRITES = 0.7;
    private static final String NAME = "n".repeat(LongKeys.SHORT_BYTES);

    private record Pair(RedisDatabase database, String first, String second, boolean spansPartitions) {}

    private final List<Pair> pairs = new ArrayList<>();

    /** When the write of each token was acknowledged. */
    private final Map<Reply, Long> acknowledgedNanos = new HashMap<>();

    /** When the latest acknowledged write of each pair was sent. */
    private final Map<Pair, Long> latestNanos = new HashMap<>();

    private int lastToken;

    LongNames(SimulatedCluster cluster) {
        super(cluster, SHARE, Feature.LONG_KEYS);
        List<RedisDatabase> databases = RedisDatabase.all(cluster);
        String tagged = RedisDatabase.HASH_TAG + NAME;
        databases.forEach(database -> pairs.add(new Pair(database, tagged + 1, tagged + 2, false)));
        Partitioning partitioning = cluster.topology().partitioning();
        IntStream.range(0, share == 0 ? 0 : 100)
                .mapToObj(number -> NAME + number)
                .filter(name -> partitioning.of(Bytes.utf8(name)) != databases.getFirst().partition)
                .findFirst()
                .ifPresent(name -> pairs.add(new Pair(databases.getFirst(), tagged + 3, name, true)));
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        Pair pair = time.any(pairs);
        boolean writes = time.chance(WRITES);
        String token = "name-" + ++lastToken;
        List<String> commands = new ArrayList<>();
        for (String key : List.of(pair.first(), pair.second())) {
            commands.add(writes ? "SET " + key + " " + token + " GET" : "GET " + key);
        }
        String other = RedisDatabase.HASH_TAG + NAME;
        if (writes) {
            commands.add(time.any(List.of(
                    "SET " + other + "brief v PX 50",
                    "RPUSH " + other + "list " + "e".repeat(600),
                    "DEL " + other + "list")));
        }
        boolean isLong = !pair.spansPartitions() && cluster.has(Feature.LONG_REQUESTS) && time.chance(0.3);
        RedisBatch batch = pair.database().batch(RedisDatabase.transaction(commands, Map.of(), isLong), writes);
        long sentNanos = time.nanos();
        long floorNanos = latestNanos.getOrDefault(pair, 0L);
        long requestId = cluster.requests.expect(response -> {
            RedisOutcome outcome = ((ClientReply.Executed) response).outcome();
            if (outcome instanceof RedisOutcome.Done done && done.replies().getFirst() instanceof Reply.Array array) {
                check(pair, array.items().subList(0, 2), floorNanos);
                if (writes) {
                    applied(pair, token, sentNanos);
                }
            } else if (!(cluster.has(Feature.UPGRADE) && outcome.toString().contains(Errors.LONG_KEY))) {
                Violation.requireFaults(faultFree, "a transaction on long keys", outcome);
            }
        });
        var request = new ClientRequest.Redis(pair.spansPartitions() ? batch.acrossPartitions() : batch);
        worker.request(requestId, request, RedisDatabase.TIMEOUT_NANOS);
    }

    /** Either key may have been flushed. */
    private void check(Pair pair, List<Reply> values, long floorNanos) {
        List<Reply> tokens =
                values.stream().filter(Reply.Bulk.class::isInstance).distinct().toList();
        if (tokens.size() > 1) {
            throw pair.database().violation(Invariant.STRICTLY_SERIALIZABLE, "two long keys have " + tokens);
        }
        if (tokens.stream().anyMatch(token -> acknowledgedNanos.getOrDefault(token, Long.MAX_VALUE) < floorNanos)) {
            throw pair.database().violation(Invariant.LINEARIZABLE, "a long key has the outdated " + tokens);
        }
    }

    private void applied(Pair pair, String token, long sentNanos) {
        if (cluster.controllers().committedState().level() < FeatureLevel.V0_7) {
            throw pair.database().violation(Invariant.EVERY_PROCESS_READS, "a long key is written below its level");
        }
        acknowledgedNanos.put(Reply.bulk(token), time.nanos());
        latestNanos.merge(pair, sentNanos, Math::max);
        cluster.coverage().used(Feature.LONG_KEYS);
    }

    @Override
    public void checkRestored(Function<Bytes, Optional<Record>> restored) {
        for (Pair pair : pairs) {
            List<Reply> values = Stream.of(pair.first(), pair.second())
                    .flatMap(name -> restored.apply(pair.database().stored(name)).stream())
                    .<Reply>map(record -> new Reply.Bulk(record.value().bytes()))
                    .toList();
            check(pair, values, 0);
        }
    }
}

package io.quorate.simulation.client;

import io.quorate.core.key.LongKeys;
import io.quorate.simulation.client.RedisCall.Form;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Transactions that change a group of keys, each followed by a read of the group. The keys are a JSON document, or have long
 * names that differ only at their ends, or take many entries. Writes of different groups start together, and so follow each
 * other without a pause.
 */
final class TransactionWorkload extends FeatureClient {
    private static final double SHARE = 0.02;
    private static final int GROUPS = 2;
    private static final String PADDING = RedisCall.PADDING.repeat(120);
    private static final String PAGED_ELEMENTS = (" " + PADDING.repeat(2)).repeat(4);
    private static final String LONG_NAME = RedisCall.PADDING.repeat(LongKeys.SHORT_BYTES);
    private static final String DOCUMENT = RedisLog.HASH_TAG + "document";

    /** How often a write also copies a collection that other clients change. */
    private static final double COPIES = 0.3;

    /** Not the list with trimmed subtrees, whose copy would take hundreds of entries. */
    private static final List<String> SOURCES = List.of(CollectionWorkload.QUEUE, CollectionWorkload.PRIORITY_QUEUE);

    private static final long MAX_READ_DELAY_MICROS = 100_000;

    private final RedisConnections redis;
    private final Feature feature;

    /** @param feature that of documents, long keys or long requests */
    TransactionWorkload(SimulatedCluster cluster, RedisConnections redis, Feature feature) {
        super(cluster, SHARE, feature);
        this.redis = redis;
        this.feature = feature;
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisLog log = time.any(redis.shared);
        int last = feature == Feature.LONG_REQUESTS ? time.random.nextInt(GROUPS) : 0;
        for (int group = 0; group <= last; group++) {
            redis.new Connection(worker, feature).send(log, List.of(write(group, redis.nextToken())), faultFree);
        }
        String get = feature == Feature.DOCUMENTS ? "JSON.GET" : "GET";
        List<List<String>> commands = keys(last).map(key -> List.of(get, key)).toList();
        var read = RedisCall.of(Form.READ, redis.nextToken(), commands, longBy(0.5), Optional.empty());
        time.within(
                1,
                MAX_READ_DELAY_MICROS,
                () -> redis.new Connection(worker, feature).send(log, List.of(read), faultFree));
    }

    private Stream<String> keys(int group) {
        return switch (feature) {
            case DOCUMENTS -> Stream.of(DOCUMENT);
            case LONG_KEYS -> Stream.of(1, 2).map(number -> RedisLog.HASH_TAG + LONG_NAME + number);
            default -> Stream.of(1, 2, 3).map(number -> RedisLog.HASH_TAG + "large-" + group + "-" + number);
        };
    }

    private RedisCall write(int group, String token) {
        if (feature == Feature.DOCUMENTS) {
            List<List<String>> commands = List.of(
                    List.of("JSON.SET", DOCUMENT, "$", "{\"tokens\":[0]}", "NX"),
                    List.of("JSON.ARRAPPEND", DOCUMENT, "$.tokens", "\"" + token + "\""),
                    List.of("JSON.GET", DOCUMENT));
            return RedisCall.of(Form.TRANSACTION, token, commands, longBy(0.5), Optional.empty());
        }
        // The checks of pages, scans and expiry cover this key.
        String other = RedisLog.UNCHECKED + (feature == Feature.LONG_KEYS ? LONG_NAME : "list-" + group);
        List<String> unchecked = new ArrayList<>(List.of(
                "DEL " + other,
                cluster.has(Feature.COLLECTIONS) && time.chance(COPIES)
                        ? "COPY " + time.any(SOURCES) + " " + other
                        : "RPUSH " + other + PAGED_ELEMENTS));
        if (feature == Feature.LONG_KEYS && time.chance(0.3)) {
            unchecked.add("PEXPIRE " + other + " 50");
        }
        unchecked.addAll(longBy(feature == Feature.LONG_REQUESTS ? 1 : 0.3));
        List<List<String>> commands = keys(group)
                .map(key -> List.of("SET", key, token + PADDING, "GET"))
                .toList();
        return RedisCall.of(Form.TRANSACTION, token, commands, unchecked, Optional.empty());
    }

    private List<String> longBy(double probability) {
        return cluster.has(Feature.LONG_REQUESTS) && time.chance(probability) ? List.of(RedisCall.LONG) : List.of();
    }
}

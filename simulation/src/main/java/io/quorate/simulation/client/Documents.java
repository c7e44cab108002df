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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Transactions that append a token to an array of a JSON document, and count it in a number. Another client may flush the
 * document, so its first token identifies it.
 */
final class Documents extends FeatureClient {
    private static final double SHARE = 0.03;
    private static final double WRITES = 0.7;
    private static final String KEY = RedisDatabase.HASH_TAG + "document";
    private static final Pattern TEXT = Pattern.compile("\\{\"count\":(\\d+),\"tokens\":\\[([\\d,]+)]}");

    private final List<RedisDatabase> databases;

    /** The most tokens that a client has seen in each document, by the first. */
    private final Map<String, List<String>> longest = new HashMap<>();

    private int lastToken;

    Documents(SimulatedCluster cluster) {
        super(cluster, SHARE, Feature.DOCUMENTS);
        this.databases = RedisDatabase.all(cluster);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisDatabase database = time.any(databases);
        boolean writes = time.chance(WRITES);
        String token = Integer.toString(++lastToken);
        List<String> commands = new ArrayList<>();
        if (writes) {
            commands.add("JSON.SET " + KEY + " $ {\"count\":0,\"tokens\":[]} NX");
            commands.add("JSON.ARRAPPEND " + KEY + " $.tokens " + token);
            commands.add("JSON.NUMINCRBY " + KEY + " $..count 1");
        }
        commands.add("JSON.GET " + KEY);
        int last = commands.size() - 1;
        boolean isLong = cluster.has(Feature.LONG_REQUESTS) && time.chance(0.5);
        Map<String, List<String>> before = Map.copyOf(longest);
        database.send(worker, RedisDatabase.transaction(commands, Map.of(), isLong), writes, reply -> {
            Reply read = ((Reply.Array) reply).items().get(last);
            if (writes || !read.equals(Reply.NULL)) {
                List<String> tokens = check(database, read instanceof Reply.Bulk(Bytes text) ? text : Bytes.EMPTY);
                if (tokens.size()
                                < before.getOrDefault(tokens.getFirst(), tokens).size()
                        || writes != tokens.getLast().equals(token)) {
                    throw database.violation(Invariant.LINEARIZABLE, commands + " returned the tokens " + tokens);
                }
                longest.merge(tokens.getFirst(), tokens, (one, other) -> one.size() > other.size() ? one : other);
                cluster.coverage().used(Feature.DOCUMENTS);
            }
        });
    }

    /** Returns the tokens of a document, which must agree with its count and with those that were seen before. */
    private List<String> check(RedisDatabase database, Bytes document) {
        Matcher text = TEXT.matcher(document.asUtf8().orElse(""));
        List<String> tokens = text.matches() ? List.of(text.group(2).split(",", -1)) : List.of();
        if (tokens.isEmpty() || tokens.size() != Integer.parseInt(text.group(1))) {
            throw database.violation(Invariant.STRICTLY_SERIALIZABLE, "a part of a transaction is in " + document);
        }
        if (new HashSet<>(tokens).size() < tokens.size()) {
            throw database.violation(Invariant.REPEATED_IS_DONE_ONCE, "a token is repeated in " + document);
        }
        List<String> seen = longest.getOrDefault(tokens.getFirst(), tokens);
        int common = Math.min(seen.size(), tokens.size());
        if (!seen.subList(0, common).equals(tokens.subList(0, common))) {
            throw database.violation(Invariant.LINEARIZABLE, document + " disagrees with the earlier tokens " + seen);
        }
        return tokens;
    }

    @Override
    public void checkRestored(Function<Bytes, Optional<Record>> restored) {
        for (RedisDatabase database : databases) {
            restored.apply(database.stored(KEY))
                    .map(Record::value)
                    .ifPresent(value -> check(database, value.isDocument() ? value.bytes() : Bytes.EMPTY));
        }
    }
}

package io.quorate.transfer.key;

import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.members;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Value;
import io.quorate.core.key.Key;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.json.Meter;
import io.quorate.redis.json.Parser;
import io.quorate.redis.stream.StreamId;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads collections from a Redis server in small steps, none of which blocks the server. An element that exists throughout
 * is read. Not thread-safe.
 */
public final class RedisCollections {
    public static final Set<String> TYPES = Set.of("hash", "list", "set", "zset", "stream", JsonCommands.TYPE);
    public static final long NO_TTL = -1;

    private static final Reply UNKNOWN = new Reply.Int(-1);
    private static final int STEP_ELEMENTS = 1_000;
    private static final int MAX_NAMED_KEYS = 5;

    /** How often a collection is read that keeps changing. */
    private static final int MAX_ATTEMPTS = 5;

    private final RespClient redis;
    private final boolean asJson;

    /** The first keys that cannot be kept as they are, by the reason. */
    private final Map<String, Set<String>> losses = new TreeMap<>();

    /** Redis before 7.4 and Valkey before 9 have no TTLs on fields, and reject the command that reads them. */
    private boolean mayHaveFieldTtls = true;

    private Bytes key = Bytes.EMPTY;
    private ElementSpool elements = new ElementSpool();

    /** @param asJson whether all types but streams become JSON strings */
    public RedisCollections(RespClient redis, boolean asJson) {
        this.redis = redis;
        this.asJson = asJson;
    }

    /** Returns a key of the selected database with its value; empty if it no longer exists. */
    public Optional<Item> read(int database, WholeKey named) throws IOException, CommandFailedException {
        key = named.key();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            String type = text(redis.call("TYPE", key));
            if (!TYPES.contains(type)) {
                return type.equals("none")
                        ? Optional.empty()
                        : unsupported(database, "its type " + type + " cannot be imported");
            }
            if (type.equals(JsonCommands.TYPE)) {
                Reply text = redis.attempt("JSON.GET", key);
                if (text instanceof Reply.Bulk(Bytes json)) {
                    return document(database, named, json);
                } else if (text instanceof Reply.ErrorReply(String error)
                        && !error.matches("(?s)WRONGTYPE.*|.*wrong Redis type")) {
                    return unsupported(database, "JSON.GET failed: " + error);
                }
                continue;
            }
            elements = new ElementSpool();
            if (read(type) && !elements.isEmpty()) {
                return asJson && !type.equals("stream")
                        ? json(database, named, type)
                        : Optional.of(new Item.Key(database, named.with(elements)));
            }
            elements.close();
        }
        return unsupported(database, "it kept changing while it was read; pause its writers");
    }

    private Optional<Item> document(int database, WholeKey named, Bytes json) {
        try {
            Value document = Value.raw(Parser.canonical(json, new Meter()), Value.DOCUMENT);
            return Optional.of(new Item.Key(database, named.with(document)));
        } catch (CommandException invalid) {
            return unsupported(database, "its JSON is invalid: " + invalid.getMessage());
        }
    }

    private Optional<Item> unsupported(int database, String reason) {
        return Optional.of(Item.unsupported(database, key, reason));
    }

    /** Returns false if a concurrent change has made the elements unusable. A value for JSON is read in one step. */
    private boolean read(String type) throws IOException, CommandFailedException {
        try {
            switch (type) {
                case "hash" -> scan(Kind.FIELD, "HSCAN", "HGETALL", key);
                case "set" -> scan(Kind.MEMBER, "SSCAN", "SMEMBERS", key);
                case "zset" -> scan(Kind.SCORED_MEMBER, "ZSCAN", "ZRANGE", key, 0, -1, "WITHSCORES");
                case "stream" -> stream();
                default -> {
                    return values();
                }
            }
            return true;
        } catch (CommandFailedException error) {
            if (!text(error.getMessage()).matches("(?s).* replied '(WRONGTYPE|NOGROUP|ERR no such key).*")) {
                throw error;
            }
            return false;
        }
    }

    private Optional<Item> json(int database, WholeKey named, String type) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        Collection<String> array = type.equals("set") ? new TreeSet<>() : new ArrayList<>();
        try (ElementSpool all = elements) {
            for (Element each : all) {
                List<String> parts = each.parts().stream()
                        .flatMap(part -> part.asUtf8().stream())
                        .toList();
                if (parts.size() < each.parts().size()) {
                    return unsupported(
                            database,
                            "this " + type + " contains bytes that are not UTF-8, which JSON cannot represent");
                } else if (each.kind() == Kind.EXPIRING_FIELD) {
                    lose("JSON cannot hold the TTLs of hash fields, so those fields no longer expire");
                }
                switch (type) {
                    case "hash" -> object.put(parts.get(0), parts.get(1));
                    case "zset" ->
                        object.put(parts.get(0), Double.valueOf(parts.get(1).replace("inf", "Infinity")));
                    default -> array.add(parts.get(0));
                }
            }
        }
        String text = JsonMapper.shared().writeValueAsString(array.isEmpty() ? object : array);
        return Optional.of(new Item.Key(database, named.with(Value.json(text))));
    }

    private void scan(Kind kind, String command, Object... whole) throws IOException, CommandFailedException {
        String cursor = "0";
        do {
            List<Reply> reply = asJson
                    ? List.of(Reply.ZERO, redis.call(whole))
                    : call(command, key, cursor, "COUNT", STEP_ELEMENTS);
            cursor = text(reply.getFirst());
            List<?> parts = list(reply.getLast());
            List<?> times = kind == Kind.FIELD && mayHaveFieldTtls && !parts.isEmpty() ? expiries(parts) : List.of();
            for (int at = 0; at < parts.size(); at += kind.names().size()) {
                long millis = times.isEmpty() ? NO_TTL : Resp.number(times.get(at / 2));
                if (millis == NO_TTL) {
                    add(kind, parts.subList(at, at + kind.names().size()));
                } else if (millis >= 0) {
                    add(Kind.EXPIRING_FIELD, parts.subList(at, at + 2), millis);
                }
            }
        } while (!cursor.equals("0"));
    }

    /** Returns the expiry time of each field; nothing if the server does not give them. */
    private List<?> expiries(List<?> pairs) throws IOException {
        List<?> fields = IntStream.range(0, pairs.size() / 2)
                .mapToObj(pair -> pairs.get(2 * pair))
                .toList();
        Reply reply = redis.attempt("HPEXPIRETIME", key, "FIELDS", fields.size(), fields);
        if (reply instanceof Reply.ErrorReply(String error)) {
            mayHaveFieldTtls = !error.startsWith("ERR unknown command");
            if (mayHaveFieldTtls && !error.startsWith("WRONGTYPE")) {
                lose("the server denied HPEXPIRETIME, so it is unknown whether hash fields have lost their TTLs");
            }
        }
        return list(reply);
    }

    /** Positions shift when a list changes, so one that takes several steps is watched. */
    private boolean values() throws IOException, CommandFailedException {
        List<?> values = call("LRANGE", key, 0, asJson ? -1 : STEP_ELEMENTS - 1);
        if (asJson || values.size() < STEP_ELEMENTS) {
            values.forEach(value -> add(Kind.VALUE, value));
            return true;
        }
        redis.call("UNWATCH");
        redis.call("WATCH", key);
        for (long at = 0; values.size() == STEP_ELEMENTS; at += STEP_ELEMENTS) {
            values = call("LRANGE", key, at, at + STEP_ELEMENTS - 1);
            values.forEach(value -> add(Kind.VALUE, value));
        }
        redis.call("MULTI");
        return !(redis.call("EXEC") instanceof Reply.Null);
    }

    /** The groups are read first, so that an entry that is delivered meanwhile is delivered again, not lost. */
    private void stream() throws IOException, CommandFailedException {
        for (Reply each : call("XINFO", "GROUPS", key)) {
            Map<String, Reply> group = members(each);
            Bytes name = bytes(group.get("name"));
            add(Kind.GROUP, name, bytes(group.get("last-delivered-id")), group.getOrDefault("entries-read", UNKNOWN));
            consumers(name);
        }
        Map<String, Reply> state = members(redis.call("XINFO", "STREAM", key));
        Bytes lastId = bytes(state.get("last-generated-id"));
        forEachById(List.of("XRANGE", key), List.of(lastId, "COUNT"), entry -> add(Kind.ENTRY, entry.toArray()));
        Bytes added = bytes(state.getOrDefault("entries-added", state.get("length")));
        add(Kind.STREAM_STATE, lastId, added, state.getOrDefault("max-deleted-entry-id", Reply.bulk("0-0")));
    }

    private void consumers(Bytes group) throws IOException, CommandFailedException {
        Set<Bytes> known = new HashSet<>();
        for (Reply each : call("XINFO", "CONSUMERS", key, group)) {
            Map<String, Reply> consumer = members(each);
            Reply idle = consumer.getOrDefault("idle", UNKNOWN);
            Bytes name = bytes(consumer.get("name"));
            known.add(name);
            add(Kind.CONSUMER, group, name, ago(idle), ago(consumer.getOrDefault("inactive", idle)));
        }
        forEachById(List.of("XPENDING", key, group), List.of("+"), pending -> {
            long deliveredMillis = Math.max(0, ago(pending.get(2)));
            if (known.add(bytes(pending.get(1)))) {
                add(Kind.CONSUMER, group, pending.get(1), deliveredMillis, deliveredMillis);
            }
            add(Kind.PENDING, group, pending.get(1), pending.get(0), deliveredMillis, pending.get(3));
        });
    }

    /** Repeats a command that consists of {@code before}, a start ID, {@code after} and a count. */
    private void forEachById(List<?> before, List<?> after, Consumer<List<Reply>> action)
            throws IOException, CommandFailedException {
        for (String start = "-"; !start.isEmpty(); ) {
            List<Reply> rows = call(before, start, after, STEP_ELEMENTS);
            rows.forEach(row -> action.accept(list(row)));
            // Redis before 6.2 has no exclusive ranges.
            Bytes last = rows.size() < STEP_ELEMENTS
                    ? Bytes.EMPTY
                    : bytes(list(rows.getLast()).getFirst());
            start = StreamId.tryParse(last, 0)
                    .flatMap(StreamId::next)
                    .map(StreamId::toString)
                    .orElse("");
        }
    }

    /** Converts an idle time to a Unix time; -1 means never in both. */
    private static long ago(Reply idleMillis) {
        return idleMillis instanceof Reply.Int(long millis) && millis >= 0
                ? Math.max(0, System.currentTimeMillis() - millis)
                : -1;
    }

    private void add(Kind kind, Object... parts) {
        elements.add(new Element(kind, Resp.command(parts)));
    }

    private List<Reply> call(Object... command) throws IOException, CommandFailedException {
        return list(redis.call(command));
    }

    private void lose(String reason) {
        Set<String> named = losses.computeIfAbsent(reason, _ -> new LinkedHashSet<>());
        String name = Printable.of(Key.printable(key));
        named.add(named.size() < MAX_NAMED_KEYS || named.contains(name) ? name : "and more");
    }

    public Stream<String> warnings() {
        return losses.entrySet().stream()
                .map(loss ->
                        "Warning: " + loss.getKey() + ". Affected keys: " + String.join(", ", loss.getValue()) + ".");
    }
}

package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.cli.collection.CollectionRead;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.source.DatabaseMapping;
import io.quorate.cli.source.RedisCollections;
import io.quorate.cli.source.RedisLosses;
import io.quorate.cli.source.RedisSockets;
import io.quorate.core.log.Entry;
import io.quorate.core.redis.Databases;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.SafeEncoder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the keys of a running Redis or Valkey server, without modifying it. Not thread-safe. */
final class RedisSource implements RecordSource {
    private static final int PAGE_KEYS = 500;

    /** The PTTL reply for a key without a TTL. */
    private static final long NO_EXPIRY = -1;

    private static final String ONE_SHARD =
            "Warning: this is one node of a Redis Cluster, and only its own keys were read. Import from each"
                    + " primary.";
    private static final String NO_INFO = "Warning: the server denied INFO, so it is unknown whether";

    private static final JsonMapper MAPPER = new JsonMapper();

    private final Jedis redis;

    /** A second connection, on which the PTTL and GET commands of a page are pipelined. */
    private final Connection values;

    private final boolean asJson;
    private final RedisSockets server;
    private final List<String> warnings = new ArrayList<>();
    private final RedisLosses losses;
    private final DatabaseMapping mapping;

    /** The server's databases that have keys. */
    private final List<Integer> used = new ArrayList<>();

    /** The destination of each database that is imported. */
    private final SortedMap<Integer, Integer> targets;

    private final Deque<Integer> unread;
    private final Deque<byte[]> page = new ArrayDeque<>();
    private byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;

    /** The database under whose prefix the keys are stored. */
    private int destination;

    private int selected;
    private boolean hasKeysForDatabase0;
    private boolean lastPage = true;
    private long fetchedMillis;

    RedisSource(RedisSockets server, boolean asJson, DatabaseMapping mapping) throws IOException {
        this.mapping = mapping;
        this.selected = server.address().database().orElse(0);
        this.server = server;
        this.asJson = asJson;
        try {
            this.redis = new Jedis(server, server.config());
            this.values = new Connection(server, server.config());
            inspectServer();
        } catch (JedisException e) {
            throw server.withAdvice(e);
        }
        this.losses = new RedisLosses(redis);
        this.targets = mapping.resolve(used);
        this.unread = new ArrayDeque<>(targets.keySet());
    }

    @Override
    public Optional<Entry> next() throws IOException {
        try {
            while (page.isEmpty() && !lastPage) {
                fetchPage();
            }
            if (page.isEmpty()) {
                return Optional.ofNullable(unread.poll())
                        .map(database -> new Entry("database " + database, select(database)));
            }
            byte[] key = page.remove();
            if (destination == 0) {
                hasKeysForDatabase0 = true;
                int other = Databases.of(Bytes.wrap(key));
                if (other > 0 && targets.containsValue(other)) {
                    losses.add(RedisLosses.Loss.OTHER_DATABASE, key);
                }
            }
            return Optional.of(new Entry("key " + Bytes.wrap(stored(key)), readValue(key)));
        } catch (JedisException e) {
            throw server.withAdvice(e);
        }
    }

    /** Moves on to the next database, and returns the marker of its destination. */
    private ParseResult select(int database) {
        if (database != selected) {
            try {
                redis.select(database);
            } catch (JedisDataException denied) {
                if (!mapping.includesOthers()) {
                    return new ParseResult.Unsupported("the server rejected SELECT: " + denied.getMessage());
                }
                warnings.add("Warning: database " + database + " was not imported, because the server denied SELECT.");
                return new ParseResult.Blank();
            }
            values.select(database);
            selected = database;
        }
        destination = Objects.requireNonNull(targets.get(database));
        lastPage = false;
        return destination == 0
                ? new ParseResult.Blank()
                : ParseResult.of(Databases.prefix(destination).toArray(), Databases.MARKER, Record.NEVER);
    }

    private byte[] stored(byte[] key) {
        // With the prefix, the empty key would replace the marker.
        return key.length == 0
                ? key
                : Databases.stored(destination, Bytes.wrap(key)).toArray();
    }

    private void fetchPage() {
        ScanResult<byte[]> found = redis.scan(cursor, new ScanParams().count(PAGE_KEYS));
        cursor = found.getCursorAsBytes();
        lastPage = found.isCompleteIteration();
        fetchedMillis = System.currentTimeMillis();
        page.addAll(found.getResult());
        for (byte[] key : page) {
            values.sendCommand(Command.PTTL, key);
            values.sendCommand(Command.GET, key);
        }
    }

    private ParseResult readValue(byte[] key) {
        long ttlMillis = values.getIntegerReply();
        // If this clock is ahead of the server's, the latest expiry time of Redis would overflow.
        long expiresMillis = ttlMillis == NO_EXPIRY
                ? Record.NEVER
                : fetchedMillis + Math.min(ttlMillis, Record.NEVER - 1 - fetchedMillis);
        try {
            byte[] value = values.getBinaryBulkReply();
            if (value == null) {
                return new ParseResult.Blank();
            }

            return ParseResult.of(stored(key), Value.raw(Bytes.wrap(value), Value.OCTET_STREAM), expiresMillis);
        } catch (JedisDataException error) {
            if (!String.valueOf(error.getMessage()).startsWith("WRONGTYPE")) {
                throw error;
            }
            return collection(key, expiresMillis);
        }
    }

    private ParseResult collection(byte[] key, long expiresMillis) {
        for (int attempt = 0; attempt < CollectionRead.MAX_ATTEMPTS; attempt++) {
            String type = redis.type(key);
            if (type.equals("none")) {
                return new ParseResult.Blank();
            }
            if (!RedisCollections.TYPES.contains(type)) {
                return new ParseResult.Unsupported("its type " + type + " cannot be imported");
            }
            if (asJson && !type.equals("stream")) {
                return json(key, type, expiresMillis);
            }
            ParseResult named = ParseResult.of(stored(key), Value.json(""), expiresMillis);
            if (!(named instanceof ParseResult.Parsed parsed)) {
                return named;
            }
            ElementSpool elements = new ElementSpool();
            if (new RedisCollections(redis, key, elements, losses).read(type) && !elements.isEmpty()) {
                return ParseResult.of(parsed.record(), elements);
            }
            elements.close();
        }
        return new ParseResult.Unsupported("it kept changing while it was read; pause its writers");
    }

    private ParseResult json(byte[] key, String type, long expiresMillis) {
        ObjectNode object = MAPPER.createObjectNode();
        ArrayNode array = MAPPER.createArrayNode();
        try {
            switch (type) {
                case "hash" -> {
                    Map<byte[], byte[]> fields = redis.hgetAll(key);
                    fields.forEach((field, value) -> object.put(text(field), text(value)));
                    losses.checkHash(key, fields.keySet());
                }
                case "list" -> redis.lrange(key, 0, -1).forEach(each -> array.add(text(each)));
                case "set" ->
                    redis.smembers(key).stream().map(RedisSource::text).sorted().forEach(array::add);
                default ->
                    redis.zrangeWithScores(key, 0, -1)
                            .forEach(each -> object.put(text(each.getBinaryElement()), each.getScore()));
            }
        } catch (NoSuchElementException noText) {
            return new ParseResult.Unsupported(
                    "this " + type + " contains bytes that are not UTF-8, which JSON cannot represent");
        }
        return ParseResult.of(stored(key), Value.json((array.isEmpty() ? object : array).toString()), expiresMillis);
    }

    private static String text(byte[] bytes) {
        return Bytes.wrap(bytes).asUtf8().orElseThrow();
    }

    @Override
    public List<String> warnings() {

        return Stream.of(warnings.stream(), mapping.warnings(used), losses.warnings().stream())
                .flatMap(lines -> lines)
                .toList();
    }

    @Override
    public List<String> advice() {
        return mapping.advice(used, hasKeysForDatabase0);
    }

    /** Finds the databases, and warns of data that the import cannot see: other shards, functions, or a stale replica. */
    private void inspectServer() {
        List<String> info;
        try {
            info = redis.info().lines().toList();
        } catch (JedisDataException denied) {
            if (String.valueOf(denied.getMessage()).startsWith("NOAUTH")) {
                throw denied;
            }
            warnings.add(modeByHello()
                    .map(mode -> mode.equals("cluster") ? ONE_SHARD : NO_INFO + " other databases have keys.")
                    .orElse(NO_INFO + " this is one shard of a Redis Cluster, or other databases have keys."));
            return;
        }
        for (String line : info) {
            if (line.equals("cluster_enabled:1")) {
                warnings.add(ONE_SHARD);
            } else if (line.equals("master_link_status:down")) {
                warnings.add("Warning: this replica is not connected to its primary, so its keys may be out of date.");
            } else if (line.matches("number_of_libraries:[1-9]\\d*")) {
                warnings.add(
                        "Warning: the server has function libraries, which are not imported. Import its RDB file instead.");
            } else if (line.matches("db\\d{1,9}:.*")) {
                used.add(Integer.parseInt(line.substring(2, line.indexOf(':'))));
            }
        }
    }

    /** No ACL can deny HELLO, but servers before Redis 6 and some proxies do not support it. */
    private Optional<String> modeByHello() {
        try {
            if (SafeEncoder.encodeObject(redis.sendCommand(Command.HELLO, "2")) instanceof List<?> fields
                    && fields.contains("mode")) {
                return Optional.of(String.valueOf(fields.get(fields.indexOf("mode") + 1)));
            }
            return Optional.empty();
        } catch (JedisDataException unknownCommand) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            redis.close();
            values.close();
        } catch (JedisException broken) { // The read that failed has already reported the error.
        }
    }
}

package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.JedisURIHelper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The keys of one database of a running Redis or Valkey, which is only read. Not thread-safe. */
final class RedisSource implements RecordSource {
    private static final int PAGE_KEYS = 500;
    private static final int PORT = 6_379;
    private static final int LIMIT_MILLIS = 30_000;

    /** What PTTL answers for a key that does not expire. */
    private static final long NO_EXPIRY = -1;

    private static final JsonMapper MAPPER = new JsonMapper();

    private final Jedis redis;

    /** Has the values of a page on their way, which are read one by one. */
    private final Connection values;

    private final boolean asJson;
    private final int database;
    private final Deque<byte[]> page = new ArrayDeque<>();
    private byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
    private boolean lastPage;
    private long askedMillis;

    RedisSource(ImportInput.Redis input) throws IOException {
        URI uri = input.address();
        String[] signIn = Objects.requireNonNullElse(uri.getUserInfo(), "").split(":", 2);
        HostAndPort at = new HostAndPort(uri.getHost(), uri.getPort() < 0 ? PORT : uri.getPort());
        // As for redis-cli, a single word before the @ is the password, unless that is given elsewhere.
        boolean named =
                !signIn[0].isEmpty() && (signIn.length > 1 || input.password().isPresent());
        String password = signIn.length > 1 ? signIn[1] : input.password().orElse(signIn[0]);
        this.database = JedisURIHelper.getDBIndex(uri);
        var config = DefaultJedisClientConfig.builder()
                .autoNegotiateProtocol(false)
                .socketTimeoutMillis(LIMIT_MILLIS)
                .database(database)
                .user(named ? signIn[0] : null)
                .password(password.isEmpty() ? null : password)
                .sslOptions(
                        JedisURIHelper.isRedisSSLScheme(uri)
                                ? SslOptions.builder().build()
                                : null)
                .build();
        this.asJson = input.asJson();
        try {
            this.redis = new Jedis(at, config);
            this.values = new Connection(at, config);
        } catch (JedisException e) {
            throw unreadable(e);
        }
    }

    private static IOException unreadable(JedisException e) {
        String why = String.valueOf(e.getMessage());
        return new IOException(
                why.startsWith("NOAUTH") ? "it asks for a password: put that into REDISCLI_AUTH" : why, e);
    }

    @Override
    public Optional<Read> next() throws IOException {
        try {
            while (page.isEmpty() && !lastPage) {
                turnPage();
            }
            return Optional.ofNullable(page.poll())
                    .map(key -> new Read("key " + Bytes.wrap(key), reading(key), Place.START));
        } catch (JedisException e) {
            throw unreadable(e);
        }
    }

    private void turnPage() {
        ScanResult<byte[]> found = redis.scan(cursor, new ScanParams().count(PAGE_KEYS));
        cursor = found.getCursorAsBytes();
        lastPage = found.isCompleteIteration();
        askedMillis = System.currentTimeMillis();
        page.addAll(found.getResult());
        for (byte[] key : page) {
            values.sendCommand(Command.PTTL, key);
            values.sendCommand(Command.GET, key);
        }
    }

    private Reading reading(byte[] key) {
        long leftMillis = values.getIntegerReply();
        long expiresMillis = leftMillis == NO_EXPIRY ? Record.NEVER : askedMillis + leftMillis;
        try {
            byte[] value = values.getBinaryBulkReply();
            return value == null
                    ? new Reading.Nothing()
                    : Reading.of(key, Value.raw(Bytes.wrap(value), Value.OCTET_STREAM), expiresMillis);
        } catch (JedisDataException refused) {
            if (!String.valueOf(refused.getMessage()).startsWith("WRONGTYPE")) {
                throw refused;
            }
            return collection(key, expiresMillis);
        }
    }

    private Reading collection(byte[] key, long expiresMillis) {
        String type = redis.type(key);
        if (!asJson || !List.of("hash", "list", "set", "zset").contains(type)) {
            return new Reading.Unfit(
                    "it is a " + type + ", not a string; --as-json takes hashes, lists, sets and sorted sets");
        }
        ObjectNode object = MAPPER.createObjectNode();
        ArrayNode array = MAPPER.createArrayNode();
        try {
            switch (type) {
                case "hash" -> redis.hgetAll(key).forEach((field, value) -> object.put(text(field), text(value)));
                case "list" -> redis.lrange(key, 0, -1).forEach(each -> array.add(text(each)));
                case "set" ->
                    redis.smembers(key).stream().map(RedisSource::text).sorted().forEach(array::add);
                default ->
                    redis.zrangeWithScores(key, 0, -1)
                            .forEach(each -> object.put(text(each.getBinaryElement()), each.getScore()));
            }
        } catch (NoSuchElementException noText) {
            return new Reading.Unfit("this " + type + " has bytes that are not UTF-8, which JSON cannot hold");
        }
        return Reading.of(key, Value.json((array.isEmpty() ? object : array).toString()), expiresMillis);
    }

    private static String text(byte[] bytes) {
        return Bytes.wrap(bytes).asUtf8().orElseThrow();
    }

    @Override
    public List<String> remarks() {
        try {
            return redis.info()
                    .lines()
                    .flatMap(line -> {
                        if (line.equals("cluster_enabled:1")) {
                            return Stream.of("This is one node of a Redis Cluster: import from each of its primaries.");
                        }
                        return Stream.of(line)
                                .filter(_ -> line.matches("db\\d+:.*") && !line.startsWith("db" + database + ":"))
                                .map(_ -> "Database %1$s has keys too: end the address with /%1$s for those."
                                        .formatted(line.substring(2, line.indexOf(':'))));
                    })
                    .toList();
        } catch (JedisException notAllowed) {
            return List.of();
        }
    }

    @Override
    public void close() {
        try {
            redis.close();
            values.close();
        } catch (JedisException broken) { // Whoever read from it has been told.
        }
    }
}

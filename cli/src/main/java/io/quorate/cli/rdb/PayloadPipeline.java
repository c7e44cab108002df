package io.quorate.cli.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.cli.Printable;
import io.quorate.cli.source.RedisSockets;
import io.quorate.client.BulkResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.IOUtils;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Moves small collections through the Redis port of a worker, many at a time. Over HTTP, each takes a request of its own. The
 * caller still uses HTTP for every key that gets no result here, and so reports all errors in one way. Not thread-safe.
 */
public final class PayloadPipeline implements AutoCloseable {
    /** The size of the largest collection that is moved. */
    public static final int MAX_BYTES = 32 << 10;

    /** The commands whose replies are awaited together. A worker accepts 1,024 before it stops reading. */
    private static final int WINDOW_COMMANDS = 1_000;

    /** Returns the payload and expiry time of a small collection, if Lua can represent that time. */
    private static final String DUMP_SCRIPT = """
            local key, limit = KEYS[1], tonumber(ARGV[1])
            if redis.call('TYPE', key).ok == 'string' then return end
            if (redis.call('MEMORY', 'USAGE', key) or limit) >= limit then return end
            local payload, expires = redis.call('DUMP', key), redis.call('PEXPIRETIME', key)
            if #payload < limit and expires < 2^53 then return {payload, expires} end
            """;

    /**
     * The advertised Redis ports of a cluster.
     *
     * @param cluster its ID. Behind NAT, an address may lead to another server
     */
    public record Ports(String cluster, List<RedisSockets> workers) {
        public static final Ports NONE = new Ports("", List.of());
    }

    /** @param key as it is stored */
    public record Dump(Bytes key, Bytes payload, long expiresMillis) {}

    private final Supplier<Ports> lookup;
    private final Consumer<String> notes;
    private @Nullable Ports ports;
    private @Nullable Connection connection;
    private String dumpSha1 = "";

    /** Each worker is used until it fails, and then not again. */
    private int triedWorkers;

    /** @param lookup called once, for the first collection */
    public PayloadPipeline(Supplier<Ports> lookup, Consumer<String> notes) {
        this.lookup = lookup;
        this.notes = notes;
    }

    /** Returns, by key, which were written, which existed, and which were sent with another or no reply. */
    public Map<Bytes, BulkResult> restore(List<Dump> dumps, boolean replaces) {
        Map<Bytes, BulkResult> results = new HashMap<>();
        run(
                dumps,
                dump -> {
                    results.put(dump.key(), new BulkResult.Unknown(""));
                    CommandArguments restore = new CommandArguments(Command.RESTORE)
                            .add(dump.key().toArray())
                            .add(dump.expiresMillis() == Record.NEVER ? 0 : dump.expiresMillis())
                            .add(dump.payload().toArray())
                            .add("ABSTTL");
                    return replaces ? restore.add("REPLACE") : restore;
                },
                (dump, reply) -> {
                    if (!(reply instanceof JedisDataException error)) {
                        results.put(dump.key(), new BulkResult.Applied(Revision.NONE));
                    } else if (String.valueOf(error.getMessage()).startsWith("BUSYKEY")) {
                        results.put(dump.key(), new BulkResult.ConditionFailed(false));
                    }
                });
        return results;
    }

    /** Returns those of the keys that hold small collections. */
    public List<Dump> dump(List<Bytes> keys) {
        List<Dump> dumps = new ArrayList<>();
        run(
                keys,
                key -> new CommandArguments(Command.EVALSHA_RO)
                        .add(dumpSha1)
                        .add(1)
                        .add(key.toArray())
                        .add(MAX_BYTES),
                (key, reply) -> {
                    if (reply instanceof List<?> parts && parts.getLast() instanceof Long millis) {
                        dumps.add(new Dump(
                                key, Bytes.wrap((byte[]) parts.getFirst()), millis < 0 ? Record.NEVER : millis));
                    }
                });
        return dumps;
    }

    private <T> void run(
            List<T> items, Function<T, CommandArguments> command, BiConsumer<T, @Nullable Object> onReply) {
        for (int from = 0; from < items.size() && isConnected(); from += WINDOW_COMMANDS) {
            Connection worker = Objects.requireNonNull(connection);
            List<T> window = items.subList(from, Math.min(items.size(), from + WINDOW_COMMANDS));
            try {
                window.forEach(item -> worker.sendCommand(command.apply(item)));
                Iterator<Object> replies = worker.getMany(window.size()).iterator();
                window.forEach(item -> onReply.accept(item, replies.next()));
            } catch (JedisException broken) {
                giveUp(broken);
                return;
            }
        }
    }

    private boolean isConnected() {
        Ports known = ports == null ? lookup.get() : ports;
        ports = known;
        while (connection == null && triedWorkers < known.workers().size()) {
            try {
                connect(known.workers().get(triedWorkers++), known.cluster());
            } catch (JedisException unusable) {
                giveUp(unusable);
            }
        }
        return connection != null;
    }

    private void connect(RedisSockets worker, String cluster) {
        Connection opened = new Connection(worker);
        connection = opened;
        if (!worker.address().password().isEmpty()) {
            // A token has an empty user name, which Jedis would leave out.
            call(opened, Command.AUTH, worker.address().user(), worker.address().password());
        }
        String info = call(opened, Command.INFO, "server", "quorate");
        Matcher sharded = Pattern.compile("quorate_redis_database:(\\d+)").matcher(info);
        if (!info.contains("cluster_id:" + cluster + "\r") || !sharded.find()) {
            throw new JedisException(worker.address() + " is not a worker of this cluster");
        }
        // In the sharded database, every key has the name under which it is stored.
        call(opened, Command.SELECT, sharded.group(1));
        dumpSha1 = call(opened, Command.SCRIPT, "LOAD", DUMP_SCRIPT);
    }

    private static String call(Connection worker, Command command, String... arguments) {
        worker.sendCommand(command, arguments);
        return String.valueOf(SafeEncoder.encodeObject(worker.getOne()));
    }

    private void giveUp(JedisException failure) {
        close();
        if (triedWorkers == Objects.requireNonNull(ports).workers().size()) {
            notes.accept(
                    Printable.of("No worker's Redis port can be used, so collections go over HTTP, which is slower: "
                            + failure.getMessage()));
        }
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(connection);
        connection = null;
    }
}

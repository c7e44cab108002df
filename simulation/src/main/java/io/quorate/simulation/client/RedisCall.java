package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A Redis command, transaction or script, with a model of it that is independent of the core.
 *
 * @param key the client's key or channel
 * @param token unique among all calls. A call stores or publishes it with every effect, which identifies it in the log
 * @param watched the revision that a transaction requires of its key
 */
record RedisCall(Kind kind, Database database, String key, String token, long ttlMillis, Revision watched) {

    static final String TOKEN_PREFIX = "call:";

    /** A rate limiter that also writes an undeclared key and publishes a message. */
    static final RedisBatch.Script SCRIPT = DatabaseClient.script("""
        local count = redis.call('INCR', KEYS[1])
        if count == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
        local previous = redis.call('SET', KEYS[1] .. ':' .. count % 2, ARGV[1], 'GET')
        redis.call('PUBLISH', 'counts', ARGV[1])
        return {count, previous}
        """);

    enum Kind {
        GET,
        SET,
        /** SET with the option GET. */
        SWAP,
        /** SET with the option NX and a TTL. */
        LOCK,
        SCRIPT,
        TRANSACTION,
        PUBLISH,
        FLUSH,
        /** Changes the setting for keyspace notifications. */
        CONFIGURE
    }

    /** A value and its expiry in log time. */
    record Stored(String value, long expiresMillis) {}

    /** What a call does, given the state before it. */
    record Result(Reply reply, Map<Bytes, Stored> writes, boolean publishes) {
        boolean hasEffect() {
            return publishes || !writes.isEmpty();
        }
    }

    Bytes storedKey() {
        return database.stored(Bytes.utf8(key));
    }

    AtomicCommand atomicCommand() {
        String ttl = Long.toString(ttlMillis);
        return switch (kind) {
            case GET -> command("GET", key);
            case SET -> command("SET", key, token);
            case SWAP -> command("SET", key, token, "GET");
            case LOCK -> command("SET", key, token, "NX", "PX", ttl);
            case SCRIPT -> command("EVALSHA", SCRIPT.sha1().toString(), "1", key, token, ttl);
            case TRANSACTION ->
                AtomicCommand.transaction(
                        List.of(command("SET", key, token, "GET"), command("SET", key + ":copy", token)),
                        Map.of(storedKey(), watched));
            case PUBLISH -> command("PUBLISH", key, token);
            case FLUSH -> InternalCommands.FLUSH;
            case CONFIGURE -> new KeyspaceEvents(ttlMillis % 2 == 0 ? "xE" : "", ttlMillis).toAtomicCommand();
        };
    }

    /** @param state returns the unexpired record of a stored key */
    Result expected(Function<Bytes, Optional<Record>> state, long logTimeMillis) {
        Optional<Record> before = state.apply(storedKey());
        Stored persistent = new Stored(token, Record.NEVER);
        return switch (kind) {
            case GET -> withoutEffect(value(before));
            case SET -> new Result(Reply.OK, Map.of(storedKey(), persistent), false);
            case SWAP -> new Result(value(before), Map.of(storedKey(), persistent), false);
            case LOCK ->
                before.isPresent()
                        ? withoutEffect(Reply.NULL)
                        : new Result(
                                Reply.OK, Map.of(storedKey(), new Stored(token, logTimeMillis + ttlMillis)), false);
            case SCRIPT -> {
                long count =
                        1 + before.map(found -> Long.parseLong(text(found))).orElse(0L);
                long expiresMillis = before.map(Record::expiresMillis).orElse(logTimeMillis + ttlMillis);
                Bytes derived = related(Long.toString(count % 2));
                yield new Result(
                        new Reply.Array(List.of(new Reply.Int(count), value(state.apply(derived)))),
                        Map.of(storedKey(), new Stored(Long.toString(count), expiresMillis), derived, persistent),
                        true);
            }
            case TRANSACTION ->
                before.map(Record::revision).orElse(Revision.NONE).equals(watched)
                        ? new Result(
                                new Reply.Array(List.of(value(before), Reply.OK)),
                                Map.of(storedKey(), persistent, related("copy"), persistent),
                                false)
                        : withoutEffect(new Reply.NullArray());
            case PUBLISH -> new Result(Reply.ZERO, Map.of(), true);
            case FLUSH, CONFIGURE -> throw new IllegalStateException(kind + " concerns no single key");
        };
    }

    private Bytes related(String suffix) {
        return database.stored(Bytes.utf8(key + ":" + suffix));
    }

    private static Result withoutEffect(Reply reply) {
        return new Result(reply, Map.of(), false);
    }

    private static Reply value(Optional<Record> record) {
        return record.map(found -> Reply.bulk(text(found))).orElse(Reply.NULL);
    }

    static String text(Record record) {
        return record.value().bytes().toString();
    }

    private static Arguments command(String... arguments) {
        return DatabaseClient.arguments(List.of(arguments));
    }
}

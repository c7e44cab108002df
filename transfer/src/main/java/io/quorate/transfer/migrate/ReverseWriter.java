package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.Gatherers;

/** Makes keys of Redis equal to those of Quorate. After an exception, it must be replaced. Not thread-safe. */
final class ReverseWriter {
    /** The parameters that limit a command. Redis closes the connection at a larger one. */
    private static final List<String> SIZE_LIMITS = List.of("proto-max-bulk-len", "client-query-buffer-limit");

    /** The lowest value that these can have. */
    private static final int MIN_SIZE_LIMIT = 1 << 20;

    private final Route route;
    private final RespClient worker;
    private final Primaries redis;
    private final KeyHistory history;
    private final boolean overwrites;

    /** The sizes of the unconfirmed writes that may exceed a limit. */
    private final Map<Key, Long> large = new LinkedHashMap<>();

    ReverseWriter(Route route, RespClient worker, Primaries redis, KeyHistory history, boolean overwrites) {
        this.route = route;
        this.worker = worker;
        this.redis = redis;
        this.history = history;
        this.overwrites = overwrites;
    }

    /** Durably takes over keys, unless Redis has one of them that the migration has not written. */
    void claim(Database database, List<Bytes> names) throws IOException, CommandFailedException {
        List<Bytes> unknown = names.stream()
                .filter(name -> !overwrites && !history.has(Fact.RETURNED, new Key(database, name)))
                .toList();
        List<Bytes> foreign = redis.filter(database, unknown, true);
        if (!foreign.isEmpty()) {
            throw new CommandFailedException(
                    "Database " + route.redisOf(database).orElseThrow() + " of Redis has the key "
                            + new Key(database, foreign.getFirst())
                            + ", which the migration did not write. To replace all keys of the migrated databases, add --overwrite.");
        }
        names.forEach(name -> history.add(Fact.RETURNED, new Key(database, name)));
        history.save();
    }

    /** A key for which EXISTS fails is among them, and is simply copied. */
    List<Bytes> absent(Database database, List<Bytes> page) throws IOException, CommandFailedException {
        worker.select(database);
        Iterator<?> exists =
                worker.pipeline(page, name -> List.of("EXISTS", name)).iterator();
        return page.stream().filter(_ -> !text(exists.next()).equals("1")).toList();
    }

    /** @param sizes receives each stored key, and the bytes of its payload */
    void copy(Database database, List<Bytes> names, ObjIntConsumer<Bytes> sizes)
            throws IOException, CommandFailedException {
        for (List<Bytes> page : names.stream()
                .gather(Gatherers.windowFixed(RespClient.PIPELINE_KEYS))
                .toList()) {
            claim(database, page);
            worker.select(database);
            for (Bytes name : page) {
                KeyDump.request(worker, name);
            }
            List<Key> sent = new ArrayList<>();
            List<Bytes> refused = new ArrayList<>();
            for (Bytes name : page) {
                KeyDump dump = KeyDump.read(worker);
                if (dump.error().isEmpty() || page.size() == 1) {
                    sent.add(new Key(database, name));
                    sizes.accept(database.stored(name), dump.payload().length());
                    send(sent.getLast(), dump);
                } else {
                    refused.add(name);
                }
            }
            for (Key key : sent) {
                confirm(key);
            }
            // The worker may have the memory for one large key at a time.
            for (Bytes name : refused) {
                copy(database, List.of(name), sizes);
            }
        }
    }

    /** Returns the {@link KeyDump#difference} of a key, after copying it if that is asked for. */
    String compare(Key key, boolean copies) throws IOException, CommandFailedException {
        KeyDump original = KeyDump.read(worker, key.database(), key.name());
        redis.select(key.database());
        if (copies) {
            send(key, original);
            confirm(key);
        }
        KeyDump.request(redis.primaryOf(key.name()), key.name());
        return original.difference(KeyDump.read(redis.primaryOf(key.name())));
    }

    /** Sends the write of a key. Its reply is for {@link #confirm}. */
    private void send(Key key, KeyDump dump) throws IOException, CommandFailedException {
        RespClient primary = redis.primaryOf(key.name());
        try {
            List<Bytes> command = dump.replacement(primary, key.name());
            long bytes = command.stream().mapToLong(Bytes::length).max().orElseThrow();
            if (bytes > MIN_SIZE_LIMIT) {
                requireFit(primary.address(), key, bytes);
                large.put(key, bytes);
            }
            primary.send(command);
        } catch (RdbException e) {
            throw CommandTranslator.cannotApply("the key " + key, text(e.getMessage()));
        } catch (UnavailableException e) {
            throw withCause(e);
        }
    }

    /** Uses a connection of its own, because the other one has replies outstanding. */
    private void requireFit(RedisAddress primary, Key key, long bytes) throws IOException, CommandFailedException {
        try (RespClient server = route.redis().connect(primary)) {
            for (String parameter : SIZE_LIMITS) {
                long limit = server.config(parameter).map(Long::valueOf).orElse(Long.MAX_VALUE);
                if (bytes > limit) {
                    throw CommandTranslator.cannotApply(
                            "the key " + key,
                            "it takes %,d bytes, but the %s of %s is %,d".formatted(bytes, parameter, primary, limit));
                }
            }
        }
    }

    private void confirm(Key key) throws IOException, CommandFailedException {
        try {
            redis.primaryOf(key.name()).reply();
            large.remove(key);
        } catch (UnavailableException e) {
            throw withCause(e);
        } catch (CommandFailedException rejected) {
            String reason = String.valueOf(rejected.getMessage());
            throw CommandTranslator.cannotApply(
                    "the key " + key,
                    reason
                            + (reason.contains("bulk length") ? " It exceeds the proto-max-bulk-len of Redis." : "")
                            + (reason.contains("Bad data format") ? " A JSON document needs the JSON module." : ""));
        }
    }

    /** Adds the cause to the failure of a write that no retry ends by itself. */
    private UnavailableException withCause(UnavailableException failure) {
        String message = String.valueOf(failure.getMessage());
        String at = large.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(each -> ", at the key %s of %,d bytes".formatted(each.getKey(), each.getValue()))
                .orElse("");
        if (message.contains(": OOM ")) {
            return new UnavailableException(
                    message + at + ". Raise its maxmemory, or choose a maxmemory-policy that evicts");
        }
        if (message.contains(": NOREPLICAS ")) {
            return new UnavailableException(message + ". Reset its min-replicas-to-write, which a cutover raises");
        }
        return at.isEmpty()
                ? failure
                : new UnavailableException(
                        message + at + ". If that repeats, raise its " + String.join(" and ", SIZE_LIMITS));
    }
}

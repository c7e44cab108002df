package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.migrate.translate.Operation.Mode;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Turns a whole key into operations. A large key takes several, and is stale until the last. Only one of them creates it, so
 * it ends up whole or absent. It performs no I/O.
 *
 * @param history receives what becomes true of the key
 */
public record KeyCopy(
        DatabaseKey key, long expiresMillis, BiConsumer<Fact, DatabaseKey> history, RespClient.Sink<Operation> sink) {
    /** A larger RESTORE would be a long request, whose memory is limited. */
    static final int MAX_RESTORE_BYTES = 512 << 10;

    public void write(WholeKey whole) throws IOException, CommandFailedException {
        List<?> ttl = expiresMillis == Record.NEVER ? List.of() : List.of("PXAT", expiry());
        ElementSpool elements = whole.elements().orElse(null);
        if (whole.isDocument()) {
            Bytes payload = Payload.encode(whole.encode(RdbFormat.REDIS_7_2));
            emit(Mode.REPLACE, WholeKey.restore(key.name(), payload, expiresMillis, true));
            return;
        }
        if (elements == null) {
            emit(Mode.REPLACE, "SET", key.name(), whole.record().value().bytes(), ttl);
            return;
        }
        boolean hasExpiringField = elements.hasExpiringField();
        if (hasExpiringField) {
            history.accept(Fact.MAY_EXPIRE, key);
            history.accept(Fact.FIELDS_MAY_EXPIRE, key);
        }
        if (elements.bytes() <= MAX_RESTORE_BYTES && !elements.summary().type().equals("string")) {
            emit(
                    Mode.REPLACE,
                    WholeKey.restore(key.name(), Payload.encode(elements, RdbFormat.REDIS_7_2), expiresMillis, true));
            return;
        }
        emit(Mode.INVALIDATE);
        emit(Mode.BUILD, "DEL", key.name());
        Mode mode = Mode.BUILD;
        if (elements.summary().type().equals("stream")) {
            groups(elements);
            mode = Mode.EXTEND;
        }
        for (int chunk = 0; chunk < elements.chunks(); chunk++) {
            for (List<Bytes> command : additions(elements.chunk(chunk))) {
                emit(mode, command);
                mode = Mode.EXTEND;
            }
        }
        // These come last, because a hash whose first fields have expired would look evicted.
        if (hasExpiringField) {
            for (Element element : elements) {
                if (element.kind() == Element.Kind.EXPIRING_FIELD) {
                    List<Bytes> parts = element.parts();
                    emit(Mode.EXTEND, "HPEXPIREAT", key.name(), parts.getLast(), "FIELDS", 1, parts.getFirst());
                }
            }
        }
        emit(Mode.REPLACE, ttlCommand());
    }

    /** Copies only the TTL. If the key has one but is missing in the target, it becomes stale. */
    public void ttl() throws IOException, CommandFailedException {
        List<Bytes> required = expiresMillis == Record.NEVER ? List.of() : List.of(key.name());
        sink.accept(new Operation(Mode.REPLACE_TTL, List.of(key), required, List.of(), ttlCommand()));
    }

    private List<Bytes> ttlCommand() {
        return expiresMillis == Record.NEVER
                ? Resp.command("PERSIST", key.name())
                : Resp.command("PEXPIREAT", key.name(), expiry());
    }

    /** Creates a stream without entries. Only RESTORE can make an entry pending that has been deleted. */
    private void groups(ElementSpool elements) throws IOException, CommandFailedException {
        List<Element> groups = new ArrayList<>();
        groups.add(new Element(Element.Kind.STREAM_STATE, Resp.command("0-0", 0, "0-0")));
        for (Element element : elements) {
            if (element.kind() != Element.Kind.ENTRY && element.kind() != Element.Kind.STREAM_STATE) {
                groups.add(element);
            }
        }
        emit(Mode.BUILD, "RESTORE", key.name(), 0, Payload.encode(groups, RdbFormat.REDIS_7_2));
    }

    /** Returns the commands that add the elements, without the TTLs of fields. */
    private List<List<Bytes>> additions(List<Element> elements) {
        List<List<Bytes>> commands = new ArrayList<>();
        Map<String, List<Bytes>> variadic = new TreeMap<>();
        Function<String, List<Bytes>> commandOf =
                name -> variadic.computeIfAbsent(name, _ -> Resp.command(name, key.name()));
        for (Element element : elements) {
            List<Bytes> parts = element.parts();
            switch (element.kind()) {
                case FIELD, EXPIRING_FIELD -> commandOf.apply("HSET").addAll(parts.subList(0, 2));
                case VALUE -> commandOf.apply("RPUSH").addAll(parts);
                case MEMBER -> commandOf.apply("SADD").addAll(parts);
                case SCORED_MEMBER -> commandOf.apply("ZADD").addAll(parts.reversed());
                case ENTRY -> commands.add(Resp.command("XADD", key.name(), parts));
                case STREAM_STATE ->
                    commands.add(Resp.command(
                            "XSETID",
                            key.name(),
                            parts.get(0),
                            "ENTRIESADDED",
                            parts.get(1),
                            "MAXDELETEDID",
                            parts.get(2)));
                case STRING_HEADER ->
                    commands.add(
                            Resp.command("SETRANGE", key.name(), Resp.number(parts.getFirst()) - 1, "\0"));
                case CHUNK -> commands.add(Resp.command("SETRANGE", key.name(), parts));
                case GROUP, CONSUMER, PENDING -> {}
            }
        }
        commands.addAll(variadic.values());
        return commands;
    }

    private long expiry() {
        history.accept(Fact.MAY_EXPIRE, key);
        return Math.max(1, expiresMillis);
    }

    private void emit(Mode mode, Object... command) throws IOException, CommandFailedException {
        sink.accept(Operation.of(mode, key, command));
    }
}

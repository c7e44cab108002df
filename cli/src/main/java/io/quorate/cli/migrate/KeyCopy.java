package io.quorate.cli.migrate;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.collection.WholeKey;
import io.quorate.cli.migrate.KeyHistory.Fact;
import io.quorate.cli.migrate.Operation.Mode;
import io.quorate.cli.redis.RespClient;
import io.quorate.core.redis.rdb.Payload;
import io.quorate.core.redis.rdb.RdbFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Turns a whole key into operations. A large key takes several, and is stale until the last. It performs no I/O. */
record KeyCopy(DatabaseKey key, long expiresMillis, KeyHistory history, RespClient.Sink<Operation> sink) {
    /** A larger RESTORE would be a long request, whose memory is limited. */
    static final int MAX_RESTORE_BYTES = 512 << 10;

    void write(WholeKey whole) throws IOException, CommandFailedException {
        List<?> ttl = expiresMillis == Record.NEVER ? List.of() : List.of("PXAT", expiry());
        ElementSpool elements = whole.elements().orElse(null);
        if (elements == null) {
            emit(Mode.REPLACE, "SET", key.name(), whole.record().value().bytes(), ttl);
            return;
        }
        for (Element element : elements) {
            if (element.kind() == Element.Kind.EXPIRING_FIELD) {
                history.add(Fact.MAY_EXPIRE, key);
                history.add(Fact.FIELDS_MAY_EXPIRE, key);
                break;
            }
        }
        if (elements.bytes() <= MAX_RESTORE_BYTES && !elements.summary().type().equals("string")) {
            emit(Mode.REPLACE, whole.restore(RdbFormat.REDIS_7_2, true));
            return;
        }
        emit(Mode.INVALIDATE);
        emit(Mode.BUILD, "DEL", key.name());
        if (elements.summary().type().equals("stream")) {
            groups(elements);
        }
        for (int chunk = 0; chunk < elements.chunks(); chunk++) {
            append(elements.chunk(chunk));
        }
        emit(Mode.REPLACE, ttlCommand());
    }

    /** Copies only the TTL. If the key has one but is missing in the target, it becomes stale. */
    void ttl() throws IOException, CommandFailedException {
        List<Bytes> required = expiresMillis == Record.NEVER ? List.of() : List.of(key.name());
        sink.accept(new Operation(Mode.REPLACE_TTL, List.of(key), required, List.of(), ttlCommand()));
    }

    private List<Bytes> ttlCommand() {
        return expiresMillis == Record.NEVER
                ? RespClient.command("PERSIST", key.name())
                : RespClient.command("PEXPIREAT", key.name(), expiry());
    }

    /** Creates a stream without entries. Only RESTORE can make an entry pending that has been deleted. */
    private void groups(ElementSpool elements) throws IOException, CommandFailedException {
        List<Element> groups = new ArrayList<>();
        groups.add(new Element(Element.Kind.STREAM_STATE, RespClient.command("0-0", 0, "0-0")));
        for (Element element : elements) {
            if (element.kind() != Element.Kind.ENTRY && element.kind() != Element.Kind.STREAM_STATE) {
                groups.add(element);
            }
        }
        emit(Mode.BUILD, "RESTORE", key.name(), 0, Payload.encode(groups, RdbFormat.REDIS_7_2));
    }

    private void append(List<Element> elements) throws IOException, CommandFailedException {
        Map<String, List<Bytes>> variadic = new TreeMap<>();
        Function<String, List<Bytes>> argumentsOf = name -> variadic.computeIfAbsent(name, _ -> new ArrayList<>());
        for (Element element : elements) {
            List<Bytes> parts = element.parts();
            switch (element.kind()) {
                case FIELD -> argumentsOf.apply("HSET").addAll(parts);
                case VALUE -> argumentsOf.apply("RPUSH").addAll(parts);
                case MEMBER -> argumentsOf.apply("SADD").addAll(parts);
                case SCORED_MEMBER -> argumentsOf.apply("ZADD").addAll(parts.reversed());
                case EXPIRING_FIELD ->
                    emit(Mode.BUILD, "HSETEX", key.name(), "PXAT", parts.getLast(), "FIELDS", 1, parts.subList(0, 2));
                case ENTRY -> emit(Mode.BUILD, "XADD", key.name(), parts);
                case STREAM_STATE ->
                    emit(
                            Mode.BUILD,
                            "XSETID",
                            key.name(),
                            parts.get(0),
                            "ENTRIESADDED",
                            parts.get(1),
                            "MAXDELETEDID",
                            parts.get(2));
                case STRING_HEADER ->
                    emit(Mode.BUILD, "SETRANGE", key.name(), RespClient.number(parts.getFirst()) - 1, "\0");
                case CHUNK -> emit(Mode.BUILD, "SETRANGE", key.name(), parts);
                case GROUP, CONSUMER, PENDING -> {}
            }
        }
        for (Map.Entry<String, List<Bytes>> command : variadic.entrySet()) {
            emit(Mode.BUILD, command.getKey(), key.name(), command.getValue());
        }
    }

    private long expiry() {
        history.add(Fact.MAY_EXPIRE, key);
        return Math.max(1, expiresMillis);
    }

    private void emit(Mode mode, Object... command) throws IOException, CommandFailedException {
        sink.accept(Operation.of(mode, key, command));
    }
}

package io.quorate.transfer.key;

import static io.quorate.transfer.redis.Resp.command;
import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The commands that write a whole key to Quorate. It performs no I/O.
 *
 * @param expiresMillis replaces the time of the key
 */
public record KeyCommands(WholeKey whole, long expiresMillis) implements Iterable<List<Bytes>> {
    /** A larger RESTORE would be a long request, whose memory is limited. */
    private static final int MAX_RESTORE_BYTES = 512 << 10;

    /**
     * Returns one command that replaces the key. For a large key, the first command deletes it, the second creates it, the
     * others add to it, and the last sets its TTL. One chunk of elements is then in memory at a time.
     */
    @Override
    public Iterator<List<Bytes>> iterator() {
        if (!whole.isDocument()) {
            ElementSpool elements = whole.elements().orElse(null);
            if (elements == null) {
                List<?> ttl = expiresMillis == Record.NEVER ? List.of() : List.of("PXAT", Math.max(1, expiresMillis));
                return List.of(command(
                                "SET", whole.key(), whole.record().value().bytes(), ttl))
                        .iterator();
            } else if (elements.bytes() > MAX_RESTORE_BYTES
                    || elements.summary().type().equals("string")) {
                return parts(elements).iterator();
            }
        }
        Bytes payload = Payload.encode(whole.encode(RdbFormat.REDIS_7_2));
        return List.of(WholeKey.restore(whole.key(), payload, expiresMillis, true))
                .iterator();
    }

    private Stream<List<Bytes>> parts(ElementSpool elements) {
        List<Bytes> delete = command("DEL", whole.key());
        Stream<List<Bytes>> first =
                elements.summary().type().equals("stream") ? Stream.of(delete, groups(elements)) : Stream.of(delete);
        Stream<List<Bytes>> added = IntStream.range(0, elements.chunks())
                .boxed()
                .flatMap(chunk -> additions(elements.chunk(chunk)).stream());
        // These come last, because a hash whose first fields have expired would look evicted.
        Stream<List<Bytes>> fieldTtls = IntStream.range(0, elements.hasExpiringField() ? elements.chunks() : 0)
                .boxed()
                .flatMap(chunk -> elements.chunk(chunk).stream())
                .filter(element -> element.kind() == Element.Kind.EXPIRING_FIELD)
                .map(Element::parts)
                .map(parts -> command("HPEXPIREAT", whole.key(), parts.getLast(), "FIELDS", 1, parts.getFirst()));
        return Stream.concat(
                Stream.concat(first, added), Stream.concat(fieldTtls, Stream.of(ttl(whole.key(), expiresMillis))));
    }

    /** Returns the command that gives a key this expiry time, or {@link Record#NEVER}. */
    public static List<Bytes> ttl(Bytes key, long expiresMillis) {
        return expiresMillis == Record.NEVER
                ? command("PERSIST", key)
                : command("PEXPIREAT", key, Math.max(1, expiresMillis));
    }

    /** Creates a stream without entries. Only RESTORE can make an entry pending that has been deleted. */
    private List<Bytes> groups(ElementSpool elements) {
        List<Element> groups = new ArrayList<>();
        groups.add(new Element(Element.Kind.STREAM_STATE, command("0-0", 0, "0-0")));
        for (Element element : elements) {
            if (element.kind() != Element.Kind.ENTRY && element.kind() != Element.Kind.STREAM_STATE) {
                groups.add(element);
            }
        }
        return command("RESTORE", whole.key(), 0, Payload.encode(groups, RdbFormat.REDIS_7_2));
    }

    /** Returns the commands that add the elements, without the TTLs of fields. */
    private List<List<Bytes>> additions(List<Element> elements) {
        List<List<Bytes>> commands = new ArrayList<>();
        Map<String, List<Bytes>> variadic = new TreeMap<>();
        Function<String, List<Bytes>> commandOf =
                name -> variadic.computeIfAbsent(name, _ -> command(name, whole.key()));
        for (Element element : elements) {
            List<Bytes> parts = element.parts();
            switch (element.kind()) {
                case FIELD, EXPIRING_FIELD -> commandOf.apply("HSET").addAll(parts.subList(0, 2));
                case VALUE -> commandOf.apply("RPUSH").addAll(parts);
                case MEMBER -> commandOf.apply("SADD").addAll(parts);
                case SCORED_MEMBER -> commandOf.apply("ZADD").addAll(parts.reversed());
                case ENTRY -> commands.add(command("XADD", whole.key(), parts));
                case STREAM_STATE ->
                    commands.add(command(
                            "XSETID",
                            whole.key(),
                            parts.get(0),
                            "ENTRIESADDED",
                            parts.get(1),
                            "MAXDELETEDID",
                            parts.get(2)));
                case STRING_HEADER ->
                    commands.add(command("SETRANGE", whole.key(), number(parts.getFirst()) - 1, "\0"));
                case CHUNK -> commands.add(command("SETRANGE", whole.key(), parts));
                case GROUP, CONSUMER, PENDING -> {}
            }
        }
        commands.addAll(variadic.values());
        return commands;
    }
}

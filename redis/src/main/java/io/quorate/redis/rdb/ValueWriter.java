package io.quorate.redis.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Value;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.redis.Arguments;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.StringElements;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/**
 * A value that is ready to be encoded, in the oldest type that holds it. Redis chooses its own compact encodings as it loads.
 *
 * @param content writes what follows the type, or in a file the key
 */
public record ValueWriter(int type, Consumer<RdbOutput> content) {
    /** The latest expiry time of a field in Redis, in the year 4199. */
    private static final long MAX_REDIS_FIELD_MILLIS = (1L << 46) - 1;

    private static final Bytes ZEROS = Bytes.wrap(new byte[ChunkedString.CHUNK_BYTES]);

    /** @param value a string or a document */
    public static ValueWriter of(Value value) {
        return string(value.isDocument(), out -> out.string(value.bytes()));
    }

    private static ValueWriter string(boolean isDocument, Consumer<RdbOutput> content) {
        return isDocument ? JsonModule.writer(content) : new ValueWriter(ValueType.STRING, content);
    }

    /**
     * @param elements those of one valid value. They are iterated several times, and not kept
     * @param reader decides what the servers disagree on. {@link RdbFormat#REDIS_7_4} gets Redis's encoding of the TTLs of fields
     *     and of {@linkplain #isDisputed disputed} entries, and all others that of Valkey 9.1. Only {@link RdbFormat#REDIS_7_2}
     *     gets the active times of consumers, which Redis 7.0 cannot load. {@link RdbFormat#REDIS_5} gets streams without
     *     their counters
     */
    public static ValueWriter of(Iterable<Element> elements, RdbFormat reader) {
        Element first = elements.iterator().next();
        return switch (Elements.typeOf(first)) {
            case STRING -> string(StringElements.isDocument(first), out -> writeChunks(out, elements));
            case LIST -> counted(ValueType.LIST, elements, ValueWriter::writeParts);
            case SET -> counted(ValueType.SET, elements, ValueWriter::writeParts);
            case ZSET ->
                counted(
                        ValueType.ZSET_2,
                        elements,
                        (out, each) -> out.string(each.part("member"))
                                .littleEndian(
                                        Double.doubleToLongBits(ValueReader.score(each.part("score"))), Long.BYTES));
            case HASH -> hash(elements, reader);
            case STREAM -> {
                StreamWriter stream = new StreamWriter(elements, reader);
                yield new ValueWriter(stream.type(), stream::write);
            }
        };
    }

    /** Whether this is a stream entry that has no encoding that all servers accept. */
    public static boolean isDisputed(Element element) {
        return element.kind() == Kind.ENTRY && element.parts().stream().anyMatch(ListpackWriter::isDisputed);
    }

    /** The oldest format that has the type. */
    public RdbFormat format() {
        return switch (type) {
            case ValueType.STREAM_2 -> RdbFormat.REDIS_7_0;
            case ValueType.STREAM_3 -> RdbFormat.REDIS_7_2;
            case ValueType.HASH_METADATA -> RdbFormat.REDIS_7_4;
            case ValueType.HASH_2 -> RdbFormat.VALKEY_9;
            default -> RdbFormat.REDIS_5;
        };
    }

    private static ValueWriter counted(int type, Iterable<Element> elements, BiConsumer<RdbOutput, Element> writer) {
        return new ValueWriter(type, out -> {
            out.number(StreamSupport.stream(elements.spliterator(), false).count());
            elements.forEach(each -> writer.accept(out, each));
        });
    }

    private static void writeParts(RdbOutput out, Element element) {
        element.parts().forEach(out::string);
    }

    private static ValueWriter hash(Iterable<Element> fields, RdbFormat reader) {
        OptionalLong earliest = StreamSupport.stream(fields.spliterator(), false)
                .filter(each -> each.kind() == Kind.EXPIRING_FIELD)
                .mapToLong(ValueWriter::redisMillis)
                .min();
        if (earliest.isEmpty()) {
            return counted(ValueType.HASH, fields, ValueWriter::writeParts);
        }
        if (reader != RdbFormat.REDIS_7_4) {
            return counted(
                    ValueType.HASH_2,
                    fields,
                    (out, each) -> out.string(each.part("field"))
                            .string(each.part("value"))
                            .littleEndian(each.kind() == Kind.FIELD ? -1 : number(each, "expiresMillis"), Long.BYTES));
        }
        long baseMillis = earliest.orElseThrow();
        ValueWriter rest = counted(
                ValueType.HASH_METADATA,
                fields,
                (out, each) -> out.number(each.kind() == Kind.FIELD ? 0 : redisMillis(each) - baseMillis + 1)
                        .string(each.part("field"))
                        .string(each.part("value")));
        return new ValueWriter(rest.type, out -> rest.content.accept(out.littleEndian(baseMillis, Long.BYTES)));
    }

    private static long redisMillis(Element field) {
        return Math.clamp(number(field, "expiresMillis"), 1, MAX_REDIS_FIELD_MILLIS);
    }

    private static void writeChunks(RdbOutput out, Iterable<Element> elements) {
        long length = 0;
        long written = 0;
        for (Element each : elements) {
            if (each.kind() == Kind.STRING_HEADER) {
                length = number(each, "length");
                out.number(length);
            } else {
                writeZeros(out, number(each, "offset") - written);
                out.raw(each.part("bytes"));
                written = number(each, "offset") + each.part("bytes").length();
            }
        }
        writeZeros(out, length - written);
    }

    private static void writeZeros(RdbOutput out, long bytes) {
        for (long left = bytes; left > 0; left -= ZEROS.length()) {
            out.raw(ZEROS.view(0, (int) Math.min(left, ZEROS.length())));
        }
    }

    static long number(Element element, String name) {
        return Arguments.number(element.part(name)).orElseThrow();
    }
}

package io.quorate.redis.rdb;

import static io.quorate.redis.rdb.RdbException.require;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.json.Meter;
import io.quorate.redis.rdb.PackedReader.Encoding;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decodes a value into {@link Element}s, one at a time. It checks the encoding, but not what the elements mean together, such
 * as whether a member is repeated.
 */
public record ValueReader(RdbInput in, int version, Meter meter, Consumer<Element> sink) {
    private static final String MODULE_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int MODULE_VERSION_BITS = 10;
    private static final int PLAIN_NODE = 1;
    private static final int PACKED_NODE = 2;
    private static final long NO_TTL = -1;
    private static final String INVALID_SCORE = "a score is not a number";

    /** Returns a document, or a string of up to {@link Limits#MAX_VALUE_BYTES}. Any other value goes to the sink. */
    public Optional<Value> read(int type) {
        if (type == ValueType.STRING) {
            return string(in.openString()).map(bytes -> Value.raw(bytes, Value.OCTET_STREAM));
        }
        if (RdbFormat.isValkey(version) && type > ValueType.HASH_2) {
            throw unknown(type);
        }
        switch (type) {
            case ValueType.LIST -> in.repeat(() -> emit(Kind.VALUE, in::string));
            case ValueType.LIST_ZIPLIST -> packed(Kind.VALUE, Encoding.ZIPLIST);
            case ValueType.LIST_QUICKLIST -> in.repeat(() -> packed(Kind.VALUE, Encoding.ZIPLIST));
            case ValueType.LIST_QUICKLIST_2 -> in.repeat(this::listNode);
            case ValueType.SET -> in.repeat(() -> emit(Kind.MEMBER, in::string));
            case ValueType.SET_INTSET -> intset(in.openString());
            case ValueType.SET_LISTPACK -> packed(Kind.MEMBER, Encoding.LISTPACK);
            case ValueType.ZSET -> in.repeat(() -> scored(in.string(), textScore(in.unsignedByte())));
            case ValueType.ZSET_2 ->
                in.repeat(() -> scored(in.string(), Double.longBitsToDouble(in.littleEndian(Long.BYTES))));
            case ValueType.ZSET_ZIPLIST -> packed(Kind.SCORED_MEMBER, Encoding.ZIPLIST);
            case ValueType.ZSET_LISTPACK -> packed(Kind.SCORED_MEMBER, Encoding.LISTPACK);
            case ValueType.HASH -> in.repeat(() -> emit(Kind.FIELD, in::string));
            case ValueType.HASH_ZIPMAP -> packed(Kind.FIELD, Encoding.ZIPMAP);
            case ValueType.HASH_ZIPLIST -> packed(Kind.FIELD, Encoding.ZIPLIST);
            case ValueType.HASH_LISTPACK -> packed(Kind.FIELD, Encoding.LISTPACK);
            case ValueType.HASH_2, ValueType.HASH_METADATA -> expiringFields(type);
            case ValueType.HASH_LISTPACK_EX_PRE_GA, ValueType.HASH_LISTPACK_EX -> packedExpiringFields(type);
            case ValueType.STREAM, ValueType.STREAM_2, ValueType.STREAM_3, ValueType.STREAM_4, ValueType.STREAM_5 ->
                new StreamReader(in, type, sink).read();
            case ValueType.MODULE ->
                throw RdbException.corrupt("only its module can read the type " + moduleType(in.number()));
            case ValueType.MODULE_2 -> {
                return Optional.of(module(in.number()));
            }
            case ValueType.ARRAY -> {
                skipArray();
                throw RdbException.unsupported("the type array is not supported");
            }
            default -> throw unknown(type);
        }
        return Optional.empty();
    }

    private RdbException unknown(int type) {
        return RdbException.corrupt("type " + type + " of RDB version " + version + " is unknown");
    }

    private Optional<Bytes> string(RdbInput content) {
        if (content.remaining() <= Limits.MAX_VALUE_BYTES) {
            return Optional.of(content.bytes(content.remaining()));
        }
        sink.accept(Element.of(Kind.STRING_HEADER, in.text(content.remaining()), Bytes.utf8(Value.OCTET_STREAM)));
        while (content.remaining() > 0) {
            sink.accept(Element.of(
                    Kind.CHUNK,
                    in.text(content.position()),
                    content.bytes(Math.min(content.remaining(), ChunkedString.CHUNK_BYTES))));
        }
        return Optional.empty();
    }

    private void emit(Kind kind, Supplier<Bytes> parts) {
        if (kind == Kind.SCORED_MEMBER) {
            scored(parts.get(), score(parts.get()));
        } else {
            sink.accept(
                    kind == Kind.FIELD ? Element.of(kind, parts.get(), parts.get()) : Element.of(kind, parts.get()));
        }
    }

    private void packed(Kind kind, Encoding encoding) {
        PackedReader items = new PackedReader(in, encoding);
        items.drain(() -> emit(kind, items::next));
    }

    private void listNode() {
        long container = in.number();
        if (container == PLAIN_NODE) {
            emit(Kind.VALUE, in::string);
        } else {
            require(container == PACKED_NODE, "a node of a list is invalid");
            packed(Kind.VALUE, Encoding.LISTPACK);
        }
    }

    private void intset(RdbInput content) {
        long width = content.littleEndian(Integer.BYTES);
        long count = content.littleEndian(Integer.BYTES);
        require(
                (width == 2 || width == 4 || width == 8) && count * width == content.remaining(),
                "an intset is invalid");
        while (content.remaining() > 0) {
            sink.accept(Element.of(Kind.MEMBER, content.integer((int) width)));
        }
    }

    private double textScore(int length) {
        return switch (length) {
            case 253 -> Double.NaN;
            case 254 -> Double.POSITIVE_INFINITY;
            case 255 -> Double.NEGATIVE_INFINITY;
            default -> score(in.bytes(length));
        };
    }

    static double score(Bytes text) {
        try {
            return Scores.parse(text, INVALID_SCORE);
        } catch (CommandException invalid) {
            throw RdbException.corrupt(INVALID_SCORE);
        }
    }

    private void scored(Bytes member, double score) {
        require(!Double.isNaN(score), INVALID_SCORE);
        sink.accept(Element.of(Kind.SCORED_MEMBER, member, Bytes.utf8(Scores.format(score + 0.0))));
    }

    private void expiringFields(int type) {
        if (RdbFormat.isValkey(version)) {
            in.repeat(() -> field(in.string(), in.string(), in.littleEndian(Long.BYTES)));
            return;
        }
        long baseMillis = type == ValueType.HASH_METADATA ? in.littleEndian(Long.BYTES) - 1 : 0;
        in.repeat(() -> {
            long millis = in.number();
            field(in.string(), in.string(), millis == 0 ? NO_TTL : baseMillis + millis);
        });
    }

    private void packedExpiringFields(int type) {
        in.skip(type == ValueType.HASH_LISTPACK_EX ? Long.BYTES : 0);
        PackedReader items = new PackedReader(in, Encoding.LISTPACK);
        items.drain(() -> {
            Bytes name = items.next();
            Bytes value = items.next();
            long millis = items.nextInteger();
            field(name, value, millis == 0 ? NO_TTL : millis);
        });
    }

    private void field(Bytes name, Bytes value, long expiresMillis) {
        require(expiresMillis >= NO_TTL, "the expiry time of a field is negative");
        sink.accept(
                expiresMillis == NO_TTL
                        ? Element.of(Kind.FIELD, name, value)
                        : Element.of(Kind.EXPIRING_FIELD, name, value, in.text(expiresMillis)));
    }

    private Value module(long id) {
        if (id >>> MODULE_VERSION_BITS == JsonModule.ID >>> MODULE_VERSION_BITS) {
            return new JsonModule(in, meter).read((int) (id - JsonModule.ID));
        }
        skipModuleData(in);
        throw RdbException.unsupported("the module type " + moduleType(id) + " is not supported");
    }

    /** An ID has nine characters of 6 bits, and a version. */
    public static String moduleType(long id) {
        StringBuilder name = new StringBuilder();
        for (int shift = Long.SIZE - 6; shift >= MODULE_VERSION_BITS; shift -= 6) {
            name.append(MODULE_ALPHABET.charAt((int) (id >>> shift) & 63));
        }
        return name.toString();
    }

    /** Skips the tagged items that a module has written, and returns whether any is a string that is not empty. */
    public static boolean skipModuleData(RdbInput in) {
        boolean hasStrings = false;
        for (int tag = in.unsignedByte(); tag != 0; tag = in.unsignedByte()) {
            switch (tag) {
                case 1, 2 -> in.number();
                case 3 -> in.skip(Float.BYTES);
                case 4 -> in.skip(Double.BYTES);
                case 5 -> hasStrings |= in.skipString() > 0;
                default -> throw RdbException.corrupt("the data of a module is invalid");
            }
        }
        return hasStrings;
    }

    /** An array has an optional insertion index. Each item has an index, a tag, and a number or a string. */
    private void skipArray() {
        long count = in.length();
        if (in.number() == 1) {
            in.number();
        }
        for (; count > 0; count--) {
            in.number();
            switch (in.unsignedByte()) {
                case 0, 3 -> in.skipString();
                case 1, 2 -> in.skip(Long.BYTES);
                default -> throw RdbException.corrupt("an array is invalid");
            }
        }
    }
}

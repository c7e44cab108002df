package io.quorate.core.wire;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The description of a binary format, from which both encoding and decoding follow. {@link Codecs} has the primitives.
 *
 * <p>A record is described by an expression that constructs it from its fields, in the order of their bytes:
 *
 * <pre>{@code
 * Codec<Watermark> WATERMARK = record(f -> new Watermark(
 *         f.field(LONG, Watermark::confirmed),
 *         f.field(LONG, Watermark::sequence)));
 * }</pre>
 *
 * <p>When decoding, {@link Fields#field} reads the next field. When encoding, it writes the field that the getter selects
 * and returns it, and the constructed copy is discarded. A layout can therefore depend on earlier fields, and must have no
 * side effects. Its getters, and the codecs of other classes that it uses, are loaded only when it first runs.
 *
 * <p>Codecs are immutable. Encoding throws {@link IllegalArgumentException} for a value beyond a limit, and decoding throws
 * {@link MalformedException}, also for a value that a constructor rejects.
 */
public interface Codec<T> {
    /** @param members the members that the enclosing encoding has interned so far */
    void write(ByteWriter out, T value, MemberTable members);

    T read(ByteReader in, MemberTable members);

    default void write(ByteWriter out, T value) {
        write(out, value, new MemberTable());
    }

    default T read(ByteReader in) {
        return read(in, new MemberTable());
    }

    default Bytes encode(T value) {
        ByteWriter out = new ByteWriter();
        write(out, value);
        return out.toBytes();
    }

    /** Reads a value that nothing may follow. */
    default T decode(Bytes encoded) {
        ByteReader in = new ByteReader(encoded);
        T value = read(in);
        in.end();
        return value;
    }

    /** Writes a value in a {@link Codec#of primitive}. */
    interface Writer<T> {
        void write(ByteWriter out, T value, MemberTable members);
    }

    /** The fields of the record that is being encoded or decoded. */
    interface Fields<T> {
        <V> V field(Codec<V> codec, Function<T, V> getter);

        /** Describes a field that only some versions of a format have. */
        default <V> V fieldIf(boolean present, Codec<V> codec, Function<T, V> getter, V otherwise) {
            return present ? field(codec, getter) : otherwise;
        }
    }

    /** Describes a primitive by its writer and reader. */
    static <T> Codec<T> of(BiConsumer<ByteWriter, T> writer, Function<ByteReader, T> reader) {
        return of((out, value, _) -> writer.accept(out, value), (in, _) -> reader.apply(in));
    }

    /** Describes a primitive that uses the member table. */
    static <T> Codec<T> of(Writer<T> writer, BiFunction<ByteReader, MemberTable, T> reader) {
        // A record, because the JIT compiler treats the fields of a constant record as constants.
        record Pair<T>(Writer<T> writer, BiFunction<ByteReader, MemberTable, T> reader) implements Codec<T> {
            @Override
            public void write(ByteWriter out, T value, MemberTable members) {
                writer.write(out, value, members);
            }

            @Override
            public T read(ByteReader in, MemberTable members) {
                try {
                    return reader.apply(in, members);
                } catch (IllegalArgumentException invalid) {
                    throw in.malformed(String.valueOf(invalid.getMessage()));
                }
            }
        }
        return new Pair<>(writer, reader);
    }

    /** Describes the concatenation of the fields that the layout requests. */
    static <T> Codec<T> record(Function<Fields<T>, T> layout) {
        record Encoder<T>(ByteWriter out, T value, MemberTable members) implements Fields<T> {
            @Override
            public <V> V field(Codec<V> codec, Function<T, V> getter) {
                V field = getter.apply(value);
                codec.write(out, field, members);
                return field;
            }
        }
        record Decoder<T>(ByteReader in, MemberTable members) implements Fields<T> {
            @Override
            public <V> V field(Codec<V> codec, Function<T, V> getter) {
                return codec.read(in, members);
            }
        }
        return of(
                (out, value, members) -> {
                    var _ = layout.apply(new Encoder<>(out, value, members));
                },
                (in, members) -> layout.apply(new Decoder<>(in, members)));
    }

    /** Describes a version byte, then the value. The name is that of the format in an error message. */
    static <T> Codec<T> versioned(String name, int version, Codec<T> codec) {
        return of(
                (out, value, members) -> {
                    out.u8(version);
                    codec.write(out, value, members);
                },
                (in, members) -> {
                    in.version(name, version);
                    return codec.read(in, members);
                });
    }

    /** Describes a flag, then the value if the flag is set. */
    static <T> Codec<Optional<T>> optional(Codec<T> codec) {
        return of(
                (out, value, members) -> {
                    out.flag(value.isPresent());
                    value.ifPresent(present -> codec.write(out, present, members));
                },
                (in, members) -> in.flag() ? Optional.of(codec.read(in, members)) : Optional.empty());
    }

    /** Describes a count, then that many elements of at least one byte each. */
    static <T> Codec<List<T>> list(int max, Codec<T> element) {
        return of(
                (out, list, members) -> out.list(list, max, (_, each) -> element.write(out, each, members)),
                (in, members) -> in.list(max, 1, _ -> element.read(in, members)));
    }

    /** Describes a key, then its value. */
    static <K, V> Codec<Map.Entry<K, V>> entry(Codec<K> key, Codec<V> value) {
        return record(f -> Map.entry(f.field(key, Map.Entry::getKey), f.field(value, Map.Entry::getValue)));
    }

    /** Describes a list of entries in the map's iteration order. Of duplicate keys, the last is decoded. */
    static <K, V, M extends Map<K, V>> Codec<M> map(int max, Codec<K> key, Codec<V> value, Supplier<M> empty) {
        return list(max, entry(key, value)).as(map -> new ArrayList<>(map.entrySet()), entries -> {
            M map = empty.get();
            entries.forEach(entry -> map.put(entry.getKey(), entry.getValue()));
            return map;
        });
    }

    /** Describes one byte: {@code firstCode} for the first of the constants, and counting up from there. */
    static <E> Codec<E> enumeration(String name, int firstCode, List<E> constants) {
        BiConsumer<ByteWriter, E> writer = (out, constant) -> {
            if (!constants.contains(constant)) {
                throw new IllegalArgumentException("no " + name + " is declared for " + constant);
            }
            out.u8(firstCode + constants.indexOf(constant));
        };
        return of(writer, in -> in.constant(name, firstCode, constants));
    }

    /** Describes another type with the same bytes. A conversion rejects a value with {@link IllegalArgumentException}. */
    default <R> Codec<R> as(Function<R, T> encode, Function<T, R> decode) {
        return of(
                (out, value, members) -> write(out, encode.apply(value), members),
                (in, members) -> decode.apply(read(in, members)));
    }

    /** Describes a one-byte tag, then the fields of the variant with that tag. A tag must never be reused. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    static <T> Union<T> union(String name, Variant<? extends T>... variants) {
        return new Union<>(name, List.of(variants));
    }

    static <V> Variant<V> variant(int tag, Class<V> type, Function<Fields<V>, V> layout) {
        return new Variant<>(tag, type, _ -> true, record(layout));
    }

    /** One alternative of a {@link Codec#union}. */
    record Variant<V>(int tag, Class<V> type, Predicate<V> condition, Codec<V> codec) {
        /** Restricts encoding to some values of the type. The first matching variant of a union is written. */
        public Variant<V> when(Predicate<V> restriction) {
            return new Variant<>(tag, type, restriction, codec);
        }

        private boolean tryWrite(ByteWriter out, Object value, MemberTable members, IntConsumer writeTag) {
            if (!type.isInstance(value) || !condition.test(type.cast(value))) {
                return false;
            }
            writeTag.accept(tag);
            codec.write(out, type.cast(value), members);
            return true;
        }
    }

    /** See {@link Codec#union}. */
    record Union<T>(String name, List<Variant<? extends T>> variants) implements Codec<T> {
        @Override
        public void write(ByteWriter out, T value, MemberTable members) {
            write(out, value, members, out::u8);
        }

        /** Lets the caller write the tag, as a part of a header that precedes the variant's fields. */
        void write(ByteWriter out, T value, MemberTable members, IntConsumer writeTag) {
            for (Variant<?> variant : variants) {
                if (variant.tryWrite(out, value, members, writeTag)) {
                    return;
                }
            }
            throw new IllegalArgumentException("no " + name + " is declared for " + value.getClass());
        }

        @Override
        public T read(ByteReader in, MemberTable members) {
            return read(in.u8(), in, members);
        }

        /** Reads the variant whose tag the caller has already read. */
        T read(int tag, ByteReader in, MemberTable members) {
            for (Variant<? extends T> variant : variants) {
                if (variant.tag() == tag) {
                    return variant.codec().read(in, members);
                }
            }
            throw in.unknown(name, tag);
        }
    }
}

package io.quorate.client;

import io.quorate.api.Value;
import java.util.function.Function;

/**
 * Converts between objects and stored values, for {@link QuorateClient#typed} and for transactions. An exception that
 * it throws reaches the caller unchanged. Implementations must be thread-safe.
 *
 * @param <T> the type of the objects
 */
public interface Codec<T> {
    /** UTF-8 text. Decoding other bytes throws {@link IllegalArgumentException}. */
    Codec<String> TEXT = ofText(text -> text, text -> text);

    /** A decimal 64-bit integer, as {@link QuorateClient#add(String, long)} stores it. */
    Codec<Long> LONG = ofText(Object::toString, Long::valueOf);

    /** Returns the value to store. */
    Value encode(T object);

    /** Returns the object that the value represents. */
    T decode(Value value);

    /** Returns a codec that stores objects as text, such as the JSON of a library of your choice. */
    static <T> Codec<T> ofText(Function<T, String> format, Function<String, T> parse) {
        return of(format.andThen(Value::json), parse);
    }

    /** Like {@link #ofText}, but stores JSON documents, on which Redis clients can use the JSON commands. */
    static <T> Codec<T> ofDocuments(Function<T, String> format, Function<String, T> parse) {
        return of(format.andThen(Value::document), parse);
    }

    private static <T> Codec<T> of(Function<T, Value> format, Function<String, T> parse) {
        return new Codec<>() {
            @Override
            public Value encode(T object) {
                return format.apply(object);
            }

            @Override
            public T decode(Value value) {
                return parse.apply(value.bytes()
                        .asUtf8()
                        .orElseThrow(() -> new IllegalArgumentException("the value is not UTF-8 text")));
            }
        };
    }
}

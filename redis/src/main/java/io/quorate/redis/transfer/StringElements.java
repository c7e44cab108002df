package io.quorate.redis.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.command.StoredString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts between a chunked string and its {@link Element}s: a header, then the chunks. */
public final class StringElements {

    private StringElements() {}

    /** Returns the elements of a value of more than {@link Limits#MAX_VALUE_BYTES}. */
    public static Stream<Element> of(Value value) {
        Bytes bytes = value.bytes();
        return Stream.concat(
                Stream.of(header(bytes.length(), value.contentType())),
                IntStream.iterate(0, offset -> offset < bytes.length(), offset -> offset + ChunkedString.CHUNK_BYTES)
                        .mapToObj(offset -> chunk(
                                offset,
                                bytes.slice(offset, Math.min(bytes.length(), offset + ChunkedString.CHUNK_BYTES)))));
    }

    /** Whether this is the header of a string that fits into one record. */
    public static boolean fitsOneRecord(Element first) {
        return first.kind() == Kind.STRING_HEADER && number(first) <= Limits.MAX_VALUE_BYTES;
    }

    /** Whether this is the header of a JSON document. */
    public static boolean isDocument(Element first) {
        return first.kind() == Kind.STRING_HEADER && first.parts().getLast().equals(Bytes.utf8(Value.DOCUMENT));
    }

    /** Returns the value of a string that fits in memory, from the elements that a leader has sent. */
    public static Value join(Element header, Iterator<Element> chunks) {
        byte[] bytes = new byte[(int) number(header)];
        chunks.forEachRemaining(chunk -> chunk.parts().getLast().copyTo(bytes, (int) number(chunk)));
        return StoredString.valueOf(
                Bytes.wrap(bytes), header.parts().getLast().asUtf8().orElseThrow());
    }

    /** Returns the length in a header, or the offset of a chunk; -1 if it is malformed. */
    private static long number(Element element) {
        return Arguments.number(element.parts().getFirst()).orElse(-1L);
    }

    static List<Element> range(ChunkedString string, long from, long to) {
        List<Element> elements = new ArrayList<>();
        if (from == 0) {
            elements.add(header(string.length(), string.contentType()));
        }
        string.stored()
                .primary()
                .range(Math.max(0, from - 1), to - 1)
                .forEach(item -> elements.add(chunk(ChunkedString.offsetOf(item), item.value())));
        return elements;
    }

    static void append(ChunkedString string, Element element) throws CommandException {
        long number = number(element);
        Bytes bytes = element.parts().getLast();
        if ((element.kind() == Kind.STRING_HEADER) != (string.length() == 0)) {
            throw new CommandException("ERR only the first element of a string has, and must have, its length");
        }
        if (element.kind() == Kind.CHUNK) {
            if (number < 0 || number > string.length() - bytes.length()) {
                throw new CommandException("ERR a chunk lies outside the string");
            }
            string.write((int) number, bytes);
        } else if (number < 1 || number > Limits.MAX_STRING_BYTES) {
            throw new CommandException("ERR the length of a string must be from 1 to " + Limits.MAX_STRING_BYTES);
        } else {
            string.describe(
                    (int) number,
                    bytes.asUtf8()
                            .filter(type -> Value.isStorableType(type) && !type.equals(CollectionSummary.CONTENT_TYPE))
                            .orElseThrow(() -> new CommandException("ERR the content type cannot be stored")));
        }
    }

    private static Element header(int length, String contentType) {
        return Element.of(Kind.STRING_HEADER, Bytes.utf8(Integer.toString(length)), Bytes.utf8(contentType));
    }

    private static Element chunk(int offset, Bytes bytes) {
        return Element.of(Kind.CHUNK, Bytes.utf8(Integer.toString(offset)), bytes);
    }
}

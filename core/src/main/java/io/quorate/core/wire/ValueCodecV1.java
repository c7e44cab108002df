package io.quorate.core.wire;

import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.collection.CollectionType;
import java.util.List;
import java.util.stream.Stream;

/**
 * Encodes a value: {@code head:u8 [contentType:text] content:bytes}. Bit 0 of the head is the value's form. Bits 1 to 4
 * hold the code of a common content type, or 0 if the type follows as text. A record uses the remaining bits.
 */
final class ValueCodecV1 {
    static final int HEAD_BITS = 5;

    private static final int JSON = 0;
    private static final int RAW = 1;
    private static final int LITERAL = 0;

    /** The content types with the codes from 1 on. Their order is part of the format. */
    private static final List<String> COMMON_TYPES = Stream.concat(
                    Stream.of(
                            "",
                            "application/octet-stream",
                            "application/json",
                            "text/plain",
                            "text/plain; charset=utf-8",
                            "text/plain;charset=utf-8",
                            "text/html"),
                    CollectionType.ALL.stream().map(CollectionType::contentType))
            .toList();

    private static final int HASH = contentTypeCode(CollectionType.HASH.contentType());

    private ValueCodecV1() {}

    static void write(ByteWriter writer, Value value) {
        int head = head(value);
        writer.u8(head);
        writeBody(writer, value, head);
    }

    static Value read(ByteReader reader) {
        return readBody(reader, reader.u8(), false);
    }

    static int head(Value value) {
        int form = switch (value.form()) {
            case JSON -> JSON;
            case RAW -> RAW;
        };
        return form | contentTypeCode(value.contentType()) << 1;
    }

    static boolean isHash(int head) {
        return head >> 1 == HASH;
    }

    /** Whether this is a valid head that no content type follows. */
    static boolean hasCommonType(int head) {
        return head >> 1 != LITERAL && head >> 1 <= COMMON_TYPES.size();
    }

    static void writeBody(ByteWriter writer, Value value, int head) {
        if (head >> 1 == LITERAL) {
            writer.text(value.contentType(), Limits.MAX_CONTENT_TYPE_BYTES);
        }
        writer.bytes(value.bytes(), WireLimits.MAX_VALUE_BYTES);
    }

    static Value readBody(ByteReader reader, int head, boolean asView) {
        ValueForm form = (head & 1) == JSON ? ValueForm.JSON : ValueForm.RAW;
        String contentType = contentType(reader, head >> 1);
        return new Value(
                asView ? reader.view(WireLimits.MAX_VALUE_BYTES) : reader.bytes(WireLimits.MAX_VALUE_BYTES),
                contentType,
                form);
    }

    /** Returns {@link #LITERAL} for a type that is not common. */
    private static int contentTypeCode(String contentType) {
        return COMMON_TYPES.indexOf(contentType) + 1;
    }

    private static String contentType(ByteReader reader, int code) {
        if (code > COMMON_TYPES.size()) {
            throw reader.unknown("content type", code);
        }
        return code == LITERAL ? reader.text(Limits.MAX_CONTENT_TYPE_BYTES) : COMMON_TYPES.get(code - 1);
    }
}

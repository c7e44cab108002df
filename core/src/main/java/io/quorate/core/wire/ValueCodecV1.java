package io.quorate.core.wire;

import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.collection.CollectionType;

/**
 * Encodes a value: {@code head:u8 [contentType:text] content:bytes}. Bit 0 of the head is the value's form. Bits 1 to 4
 * hold the code of a common content type, or 0 if the type follows as text. A record uses the remaining bits.
 */
final class ValueCodecV1 {
    static final int HEAD_BITS = 5;

    private static final int JSON = 0;
    private static final int RAW = 1;
    private static final int LITERAL = 0;

    /** This code and the next ones are the {@link CollectionType}s. */
    private static final int FIRST_COLLECTION = 8;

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
        return head >> 1 == FIRST_COLLECTION;
    }

    /** Whether this is a valid head that no content type follows. */
    static boolean hasCommonType(int head) {
        return head >> 1 != LITERAL && head >> 1 < FIRST_COLLECTION + CollectionType.ALL.size();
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

    private static int contentTypeCode(String contentType) {
        return switch (contentType) {
            case "" -> 1;
            case "application/octet-stream" -> 2;
            case "application/json" -> 3;
            case "text/plain" -> 4;
            case "text/plain; charset=utf-8" -> 5;
            case "text/plain;charset=utf-8" -> 6;
            case "text/html" -> 7;
            default ->
                CollectionType.ofContentType(contentType)
                        .map(type -> FIRST_COLLECTION + CollectionType.ALL.indexOf(type))
                        .orElse(LITERAL);
        };
    }

    private static String contentType(ByteReader reader, int code) {
        return switch (code) {
            case LITERAL -> reader.text(Limits.MAX_CONTENT_TYPE_BYTES);
            case 1 -> "";
            case 2 -> "application/octet-stream";
            case 3 -> "application/json";
            case 4 -> "text/plain";
            case 5 -> "text/plain; charset=utf-8";
            case 6 -> "text/plain;charset=utf-8";
            case 7 -> "text/html";
            default -> {
                if (code >= FIRST_COLLECTION + CollectionType.ALL.size()) {
                    throw reader.unknown("content type", code);
                }
                yield CollectionType.ALL.get(code - FIRST_COLLECTION).contentType();
            }
        };
    }
}

package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.log.Space;
import java.util.List;

/** Encodes a key (its length, then at least one byte) and a key space (its code, one byte). */
final class KeyCodecV1 {
    static final int MIN_BYTES = 2;

    private static final List<Space> SPACES = List.of(Space.values());

    private KeyCodecV1() {}

    static void write(ByteWriter writer, Bytes key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("empty key");
        }
        writer.bytes(key, Limits.MAX_STORED_KEY_BYTES);
    }

    static Bytes read(ByteReader reader) {
        Bytes key = reader.bytes(Limits.MAX_STORED_KEY_BYTES);
        if (key.isEmpty()) {
            throw reader.malformed("empty key");
        }
        return key;
    }

    static void writeSpace(ByteWriter writer, Space space) {
        writer.u8(space.code());
    }

    static Space readSpace(ByteReader reader) {
        return reader.constant("space", 1, SPACES);
    }
}

package io.quorate.redis.rdb;

import static io.quorate.redis.rdb.RdbException.require;

import io.quorate.api.Bytes;

/** Decompresses LZF in chunks. Each control byte starts either literal bytes or a copy of earlier output. */
final class Lzf {
    private static final int MAX_COPY_BYTES = 264;

    /** The longest copy takes three bytes. */
    static final int MAX_RATIO = MAX_COPY_BYTES / 3;

    private static final int WINDOW_BYTES = 8 << 10;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final String INVALID = "a compressed string is invalid";

    private final RdbInput in;
    private long remaining;
    private Bytes window = Bytes.EMPTY;

    Lzf(RdbInput in, long length) {
        this.in = in;
        this.remaining = length;
    }

    Bytes next() {
        int start = window.length();
        byte[] output = new byte[start + (int) Math.min(remaining, CHUNK_BYTES + MAX_COPY_BYTES)];
        window.copyTo(output, 0);
        int at = start;
        while (at < Math.min(output.length, start + CHUNK_BYTES)) {
            int control = in.unsignedByte();
            boolean isLiteral = control < 32;
            int count = isLiteral ? control + 1 : 2 + (control >> 5) + (control >> 5 == 7 ? in.unsignedByte() : 0);
            int distance = isLiteral ? 0 : 1 + ((control & 31) << 8 | in.unsignedByte());
            require(count <= output.length - at && distance <= at, INVALID);
            for (int end = at + count; at < end; ) {
                if (isLiteral) {
                    Bytes part = in.take(end - at);
                    part.copyTo(output, at);
                    at += part.length();
                } else {
                    output[at] = output[at - distance];
                    at++;
                }
            }
        }
        remaining -= at - start;
        require(remaining > 0 || in.isAtEnd(), INVALID);
        window = Bytes.wrap(output).view(Math.max(0, at - WINDOW_BYTES), at);
        return Bytes.wrap(output).view(start, at);
    }
}

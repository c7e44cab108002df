package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Feeds server output to a codec a few bytes at a time, as a network may. */
final class FragmentedResponses {
    private static final int CAPACITY = 64 << 10;

    private FragmentedResponses() {}

    /** Returns the control frames that the codec wrote in response. */
    static byte[] read(Codec codec, byte[] sent, int chunkBytes, ResponseListener responses) {
        ByteBuffer in = ByteBuffer.allocate(CAPACITY);
        ByteBuffer out = ByteBuffer.allocate(CAPACITY);
        for (int at = 0; at < sent.length; at += chunkBytes) {
            in.put(sent, at, Math.min(chunkBytes, sent.length - at));
            in.flip();
            codec.read(in, out, responses);
            in.compact();
        }
        return written(out);
    }

    static byte[] written(ByteBuffer out) {
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    static String text(ByteBuffer out) {
        return new String(written(out), StandardCharsets.US_ASCII);
    }
}

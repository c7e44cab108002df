package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;

/** Finds the first value in an etcd {@code Range} response: Protocol Buffers field 5 inside field 2. */
final class RangeResponse {

    private static final int KEY_VALUE = 2 << 3 | 2;
    private static final int VALUE = 5 << 3 | 2;
    private static final int LENGTH_DELIMITED = 2;

    private RangeResponse() {}

    /** Returns the stamp of the first value in the range, or {@link Content#NO_STAMP}. */
    static long stamp(ByteBuffer in, int begin, int end) {
        int at = find(in, begin, end, KEY_VALUE);
        int value = at < 0 ? at : find(in, afterVarint(in, at), end, VALUE);
        if (value < 0) {
            return Content.NO_STAMP;
        }
        int text = afterVarint(in, value);
        return Content.stampAt(in, text, Math.min(varint(in, value), end - text));
    }

    /** Returns the offset after the first occurrence of the field tag, or -1. */
    private static int find(ByteBuffer in, int begin, int end, int fieldTag) {
        int at = begin;
        while (at < end) {
            int tag = in.get(at++);
            if (tag == fieldTag) {
                return at;
            }
            int length = (tag & 7) == LENGTH_DELIMITED ? varint(in, at) : 0;
            at = afterVarint(in, at) + length;
        }
        return -1;
    }

    private static int varint(ByteBuffer in, int begin) {
        int number = 0;
        int shift = 0;
        int at = begin;
        while (in.get(at) < 0) {
            number |= (in.get(at++) & 0x7F) << shift;
            shift += 7;
        }
        return number | in.get(at) << shift;
    }

    private static int afterVarint(ByteBuffer in, int begin) {
        int at = begin;
        while (in.get(at) < 0) {
            at++;
        }
        return at + 1;
    }
}

package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** RESP2: {@code GET}, and {@code SET} optionally followed by a wait for replicas. */
public final class RedisWire implements Wire {
    private static final byte[] GET = bytes("*2\r\n$3\r\nGET\r\n$16\r\n");
    private static final byte[] SET = bytes("*3\r\n$3\r\nSET\r\n$16\r\n");
    private static final byte[] LINE_END = bytes("\r\n");
    private static final int OVERHEAD_BYTES = 128;
    private static final int INCOMPLETE = -1;

    private final Content content;
    private final Wait wait;
    private final byte[] waiting;
    private final byte[] valueLength;
    private long completed;
    private int lines;

    public RedisWire(Content content, Wait wait) {
        this.content = content;
        this.wait = wait;
        this.waiting = wait.bytes();
        this.valueLength = bytes("\r\n$" + content.valueBytes() + "\r\n");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public int requestBytes() {
        return content.valueBytes() + OVERHEAD_BYTES;
    }

    @Override
    public int responseBytes(int keys) {
        return keys * (content.valueBytes() + OVERHEAD_BYTES);
    }

    @Override
    public void get(ByteBuffer out, int key) {
        out.put(GET);
        Content.key(out, key);
        out.put(LINE_END);
    }

    @Override
    public void put(ByteBuffer out, int key, long stamp) {
        out.put(SET);
        Content.key(out, key);
        out.put(valueLength);
        content.value(out, stamp);
        out.put(LINE_END);
        out.put(waiting);
    }

    @Override
    public void scan(ByteBuffer out, int key, int count) {
        throw new UnsupportedOperationException("the Redis protocol has no range scans");
    }

    @Override
    public void read(ByteBuffer in, ByteBuffer out, ResponseListener responses) {
        while (in.hasRemaining()) {
            int begin = in.position();
            int lineEnd = lineEnd(in, begin);
            if (lineEnd == INCOMPLETE) {
                return;
            }
            int end = lineEnd;
            byte kind = in.get(begin);
            if (kind == '$') {
                int length = number(in, begin + 1);
                end += length < 0 ? 0 : length + LINE_END.length;
                if (end > in.limit()) {
                    return;
                }
                value(in, lineEnd, length, responses);
            } else {
                line(in, begin, lineEnd, responses);
            }
            in.position(end);
        }
    }

    private void value(ByteBuffer in, int begin, int length, ResponseListener responses) {
        if (length < 0) {
            responses.missing(completed++);
        } else {
            responses.done(completed++, Content.stampAt(in, begin, length));
        }
    }

    private void line(ByteBuffer in, int begin, int end, ResponseListener responses) {
        if (in.get(begin) == '-') {
            onError(text(in, begin, end), responses);
        } else if (++lines == wait.replyLines()) {
            lines = 0;
            responses.done(completed++, Content.NO_STAMP);
        }
    }

    /**
     * With a wait command, a rejected {@code SET} has a second reply that would be attributed to the next request, so
     * the run is aborted.
     */
    private void onError(String why, ResponseListener responses) {
        if (wait != Wait.NOTHING) {
            throw new IllegalStateException("Redis returned an error: " + why);
        }
        responses.failed(completed++, why);
    }

    private static String text(ByteBuffer in, int begin, int end) {
        byte[] line = new byte[end - begin];
        in.get(begin, line);
        return new String(line, StandardCharsets.UTF_8).strip();
    }

    /** Returns the offset after the line that starts at {@code begin}. */
    private static int lineEnd(ByteBuffer in, int begin) {
        for (int at = begin; at < in.limit(); at++) {
            if (in.get(at) == '\n') {
                return at + 1;
            }
        }
        return INCOMPLETE;
    }

    private static int number(ByteBuffer in, int begin) {
        boolean negative = in.get(begin) == '-';
        int number = 0;
        for (int at = negative ? begin + 1 : begin; in.get(at) != '\r'; at++) {
            number = number * 10 + in.get(at) - '0';
        }
        return negative ? -number : number;
    }
}

package io.quorate.benchmarks.wire;

import io.quorate.acceptance.harness.RedisConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** RESP2: {@code GET}, and a {@link RedisWrite} optionally followed by a wait for replicas. */
public final class RedisCodec implements Codec {
    private static final byte[] GET = bytes("*2\r\n$3\r\nGET\r\n$16\r\n");
    private static final byte[] SET = bytes("*3\r\n$3\r\nSET\r\n$16\r\n");
    private static final byte[] LIMITER_START =
            bytes("*5\r\n$7\r\nEVALSHA\r\n$40\r\n" + RedisWrite.limiterDigest() + "\r\n$1\r\n1\r\n$21\r\nrate:");

    /** The limiter's window in milliseconds. */
    private static final byte[] LIMITER_END = bytes("\r\n$5\r\n60000\r\n");

    private static final byte[] ZADD = bytes("*4\r\n$4\r\nZADD\r\n$6\r\nscores\r\n$7\r\n");
    private static final int SCORE_DIGITS = 7;
    private static final int MIN_SCORE = 1_000_000;
    private static final byte[] KEY_LENGTH = bytes("\r\n$16\r\n");

    private static final byte[] LINE_END = bytes("\r\n");
    private static final int OVERHEAD_BYTES = 160;
    private static final int INCOMPLETE = -1;

    private final Content content;
    private final Wait wait;
    private final RedisWrite write;
    private final int database;
    private final KeyPicker picker;
    private final String replyTypes;
    private final byte[] waitCommand;
    private final byte[] valueLength;
    private long completed;
    private int lines;

    /** The number of replies to the preface that have not arrived yet. */
    private int prefaceReplies;

    public RedisCodec(Content content, Wait wait) {
        this(content, wait, RedisWrite.SET, 0, 1);
    }

    /** @param keys the number of keys, for the commands that use several */
    public RedisCodec(Content content, Wait wait, RedisWrite write, int database, int keys) {
        this.picker = new KeyPicker(keys);
        this.write = write;
        this.database = database;
        this.replyTypes = write.replyTypes() + wait.replyTypes();
        this.content = content;
        this.wait = wait;
        this.waitCommand = wait.bytes();
        this.valueLength = bytes("\r\n$" + content.valueBytes() + "\r\n");
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] command(String... arguments) {
        return bytes(RedisConnection.encode(arguments));
    }

    @Override
    public void writePreface(ByteBuffer out) {
        if (database != 0) {
            out.put(command("SELECT", Integer.toString(database)));
            prefaceReplies++;
        }
        if (write == RedisWrite.LIMITER) {
            out.put(command("SCRIPT", "LOAD", RedisWrite.LIMITER_SCRIPT));
            prefaceReplies++;
        }
    }

    @Override
    public int requestBytes() {
        return keysPerCommand() * (content.valueBytes() + OVERHEAD_BYTES);
    }

    private int keysPerCommand() {
        return write == RedisWrite.MSET || write == RedisWrite.MGET ? RedisWrite.KEYS_PER_COMMAND : 1;
    }

    @Override
    public int responseBytes() {
        return requestBytes();
    }

    @Override
    public void get(ByteBuffer out, int key) {
        out.put(GET);
        Content.key(out, key);
        out.put(LINE_END);
    }

    @Override
    public void put(ByteBuffer out, int key, long stamp) {
        switch (write) {
            case SET -> set(out, key, stamp);
            case LIMITER -> {
                Content.key(out.put(LIMITER_START), key);
                out.put(LIMITER_END);
            }
            case ZADD -> {
                int score = MIN_SCORE + (int) ((Content.scatter(stamp) >>> Integer.SIZE) % (9 * MIN_SCORE));
                Content.digits(out.put(ZADD), score, SCORE_DIGITS);
                Content.key(out.put(KEY_LENGTH), key);
                out.put(LINE_END);
            }
            case TRANSFER ->
                out.put(command("MULTI"))
                        .put(command("DECR", KeyPicker.account(key)))
                        .put(command("INCR", picker.payee(key, stamp)))
                        .put(command("EXEC"));
            case MSET, MGET -> {
                List<String> arguments = new ArrayList<>(List.of(write.name()));
                for (int n = 0; n < RedisWrite.KEYS_PER_COMMAND; n++) {
                    arguments.add(Content.key(picker.any(stamp, n)));
                    if (write == RedisWrite.MSET) {
                        arguments.add(content.value(stamp));
                    }
                }
                out.put(command(arguments.toArray(String[]::new)));
            }
        }
        out.put(waitCommand);
    }

    private void set(ByteBuffer out, int key, long stamp) {
        Content.key(out.put(SET), key);
        content.value(out.put(valueLength), stamp);
        out.put(LINE_END);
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
            }
            if (prefaceReplies > 0) {
                if (kind == '-') {
                    throw new IllegalStateException("Cannot set up a connection: " + text(in, begin, end));
                }
                prefaceReplies--;
            } else if (kind == '$' && write == RedisWrite.SET) {
                responses.done(completed++, Content.stampAt(in, lineEnd, number(in, begin + 1)));
            } else {
                line(in, begin, lineEnd, responses);
            }
            in.position(end);
        }
    }

    private void line(ByteBuffer in, int begin, int end, ResponseListener responses) {
        if (in.get(begin) == '-') {
            onError(text(in, begin, end), responses);
            return;
        }
        boolean nil = in.get(begin) == '$' && in.get(begin + 1) == '-';
        if (nil || in.get(begin) != replyTypes.charAt(lines)) {
            throw new IllegalStateException("Unexpected reply to %s: %s".formatted(write, text(in, begin, end)));
        }
        if (++lines == replyTypes.length()) {
            lines = 0;
            responses.done(completed++, Content.NO_STAMP);
        }
    }

    /**
     * With a wait command, a rejected write has a second reply that would be attributed to the next request, so
     * the run is aborted.
     */
    private void onError(String error, ResponseListener responses) {
        if (wait != Wait.NOTHING) {
            throw new IllegalStateException("Redis returned an error: " + error);
        }
        lines = 0;
        responses.failed(completed++, error);
    }

    static String text(ByteBuffer in, int begin, int end) {
        byte[] line = new byte[end - begin];
        in.get(begin, line);
        return new String(line, StandardCharsets.UTF_8).strip();
    }

    /** Returns the offset after the line that starts at {@code begin}. */
    static int lineEnd(ByteBuffer in, int begin) {
        for (int at = begin; at < in.limit(); at++) {
            if (in.get(at) == '\n') {
                return at + 1;
            }
        }
        return INCOMPLETE;
    }

    static int number(ByteBuffer in, int begin) {
        boolean negative = in.get(begin) == '-';
        int number = 0;
        for (int at = negative ? begin + 1 : begin; in.get(at) != '\r'; at++) {
            number = number * 10 + in.get(at) - '0';
        }
        return negative ? -number : number;
    }
}

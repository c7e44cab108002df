package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * Generates keys and values. A key looks like {@code key-000000000042}. A value starts with its stamp, the sequence
 * number of the write as 16 hexadecimal digits, so that a read identifies the write. Thread-safe.
 */
public final class Content {
    public static final int KEY_BYTES = 16;

    /** The minimum size of a value. */
    public static final int STAMP_BYTES = 16;

    /** The result of a read that found no stamped value. */
    public static final long NO_STAMP = -1;

    private static final byte[] KEY_PREFIX = "key-".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_DIGITS = KEY_BYTES - 4;
    private static final byte[] HEXADECIMAL = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    // Values are taken from different offsets of a long random text, so that block compression finds no repetition
    // between neighboring values.
    private static final int OFFSET_BITS = 20;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    private static final byte[] LETTERS =
            "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_".getBytes(StandardCharsets.US_ASCII);

    private final byte[] text;
    private final int restBytes;

    /** @param valueBytes the size of every value, at least {@link #STAMP_BYTES} */
    public Content(int valueBytes) {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(1);
        restBytes = valueBytes - STAMP_BYTES;
        text = new byte[(1 << OFFSET_BITS) + restBytes];
        for (int i = 0; i < text.length; i++) {
            text[i] = LETTERS[random.nextInt(LETTERS.length)];
        }
    }

    public int valueBytes() {
        return STAMP_BYTES + restBytes;
    }

    public static void key(ByteBuffer out, int key) {
        out.put(KEY_PREFIX);
        digits(out, key, KEY_DIGITS);
    }

    static void digits(ByteBuffer out, int number, int count) {
        int end = out.position() + count;
        int left = number;
        for (int at = end - 1; at >= end - count; at--) {
            out.put(at, (byte) ('0' + left % 10));
            left /= 10;
        }
        out.position(end);
    }

    public void value(ByteBuffer out, long stamp) {
        for (int shift = Long.SIZE - 4; shift >= 0; shift -= 4) {
            out.put(HEXADECIMAL[(int) (stamp >>> shift) & 0xF]);
        }
        out.put(text, (int) ((stamp * SPREAD) >>> (Long.SIZE - OFFSET_BITS)), restBytes);
    }

    /** Returns the value with this stamp. */
    public String value(long stamp) {
        ByteBuffer out = ByteBuffer.allocate(valueBytes());
        value(out, stamp);
        return new String(out.array(), StandardCharsets.US_ASCII);
    }

    /** Returns a JSON document of about the size of a value. It has spaces, as Python writes them, and a list first. */
    public String document() {
        SplittableRandom random = new SplittableRandom(0);
        var json = new StringJoiner(", ", "{\"items\": [", "], \"owner\": {\"name\": \"Ada\"}, \"visits\": 0}");
        while (json.length() < valueBytes()) {
            json.add("{\"id\": \"%x\", \"price\": %s.99, \"sold\": true}"
                    .formatted(random.nextLong(), random.nextInt(100)));
        }
        return json.toString();
    }

    /** Returns a field or member of a collection: the number as 16 hexadecimal digits. */
    public static String member(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    public static String hex(SplittableRandom random, int digits) {
        byte[] bytes = new byte[digits / 2];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns a key as text. */
    public static String key(int key) {
        ByteBuffer out = ByteBuffer.allocate(KEY_BYTES);
        key(out, key);
        return new String(out.array(), StandardCharsets.US_ASCII);
    }

    /** Maps consecutive numbers to distinct, scattered ones. */
    static long scatter(long number) {
        return number * SPREAD;
    }

    /** Returns the stamp of the value at {@code begin}, or {@link #NO_STAMP}. */
    public static long stampAt(ByteBuffer in, int begin, int length) {
        if (length < STAMP_BYTES) {
            return NO_STAMP;
        }
        long stamp = 0;
        for (int at = begin; at < begin + STAMP_BYTES; at++) {
            int digit = Character.digit(in.get(at), 16);
            if (digit < 0) {
                return NO_STAMP;
            }
            stamp = stamp << 4 | digit;
        }
        return stamp;
    }
}

package io.quorate.platform.text;

import io.quorate.api.Bytes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

/** Detects and decodes UTF-8 or UTF-16 (as saved on Windows), with or without a byte-order mark. */
public final class TextDecoding {
    private static final int SIGNATURE_BYTES = 2;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private TextDecoding() {}

    /** Returns a reader that skips the byte-order mark and throws on malformed input. */
    public static Reader reader(InputStream in) throws IOException {
        PushbackInputStream all = new PushbackInputStream(in, SIGNATURE_BYTES);
        byte[] first = all.readNBytes(SIGNATURE_BYTES);
        all.unread(first);
        Reader reader =
                new BufferedReader(new InputStreamReader(all, encoding(first).newDecoder()));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    /** Decompresses the stream if it is gzip, and otherwise passes it through. */
    public static InputStream decompressed(InputStream in) throws IOException {
        PushbackInputStream all = new PushbackInputStream(in, SIGNATURE_BYTES);
        byte[] first = all.readNBytes(SIGNATURE_BYTES);
        all.unread(first);
        return isGzip(first) ? new GZIPInputStream(all) : all;
    }

    public static boolean isGzip(byte[] first) {
        return first.length >= SIGNATURE_BYTES && first[0] == 0x1F && first[1] == (byte) 0x8B;
    }

    public static String decode(Bytes content) throws IOException {
        try (Reader reader = reader(new ByteArrayInputStream(content.toArray()))) {
            return reader.readAllAsString();
        }
    }

    /** Detects the encoding from the first bytes, assuming that the text starts with a byte-order mark or ASCII. */
    public static Charset encoding(byte[] first) {
        if (first.length < SIGNATURE_BYTES) {
            return StandardCharsets.UTF_8;
        }
        int pair = ((first[0] & 0xFF) << 8) | (first[1] & 0xFF);
        if (pair == 0xFFFE || (pair != 0 && first[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return pair == 0xFEFF || (pair != 0 && first[0] == 0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}

package io.quorate.transfer.format;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads JSON Lines: one object per line. Not thread-safe. */
final class LineSource implements KeySource {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final Bytes BYTE_ORDER_MARK = Bytes.copyOf(new byte[] {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF});

    /** A line of a collection may have this part of the heap. */
    private static final int TEXT_DIVISOR = 12;

    /** Base64 is parsed with fewer copies. */
    private static final int BASE64_DIVISOR = 8;

    private final InputStream in;
    private final Predicate<String> ignores;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int from;
    private int to;

    LineSource(InputStream in, Predicate<String> ignores) {
        this.in = in;
        this.ignores = ignores;
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        try (in) {
            RecordParser records = new RecordParser(target, ignores);
            for (long number = 1; fill(); number++) {
                readLine("line " + number, records);
            }
            records.finish();
        }
    }

    private void readLine(String location, RecordParser records) throws IOException, CommandFailedException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long length = 0;
        long limit = RecordParser.MAX_BYTES;
        boolean ended = false;
        while (!ended && fill()) {
            int end = from;
            while (end < to && chunk[end] != '\n') {
                end++;
            }
            ended = end < to;
            // An oversized line is only measured, not buffered.
            if (length <= limit) {
                line.write(chunk, from, end - from);
                if (length <= RecordParser.MAX_BYTES && line.size() > limit) {
                    limit = limitOf(line.toString(StandardCharsets.ISO_8859_1));
                }
            }
            length += end - from;
            from = ended ? end + 1 : end;
        }
        if (length > limit) {
            records.write(
                    location,
                    Item.unsupported("the line has " + length + " bytes; the limit is " + limit
                            + (limit > RecordParser.MAX_BYTES
                                    ? ", and depends on the heap (QUORATE_JAVA_OPTS=-Xmx)"
                                    : "")));
            return;
        }
        Bytes content = Bytes.wrap(line.toByteArray());
        // Concatenated files can have a byte-order mark on any line.
        boolean marked = content.startsWith(BYTE_ORDER_MARK);
        parse(location, marked ? content.slice(BYTE_ORDER_MARK.length(), content.length()) : content, records);
    }

    private static long limitOf(String start) {
        if (!start.contains("\"elements\":")) {
            return RecordParser.MAX_BYTES;
        }
        return Math.clamp(
                Runtime.getRuntime().maxMemory() / (start.contains("Base64\":") ? BASE64_DIVISOR : TEXT_DIVISOR),
                RecordParser.MAX_BYTES,
                2L * Limits.MAX_STRING_BYTES);
    }

    private boolean fill() throws IOException {
        if (from == to) {
            from = 0;
            to = Math.max(0, in.read(chunk));
        }
        return from < to;
    }

    private static void parse(String location, Bytes line, RecordParser records)
            throws IOException, CommandFailedException {
        try {
            if (line.length() > RecordParser.MAX_BYTES) {
                records.read(location, JsonDocuments.only(JsonDocuments.ofElements(line)));
                return;
            }
            Optional<String> text = line.asUtf8();
            if (text.isEmpty()) {
                records.write(location, Item.malformed("invalid UTF-8"));
            } else if (!text.get().isBlank()) {
                records.read(location, JsonDocuments.only(text.get()));
            }
        } catch (MalformedJsonException malformed) {
            records.write(
                    location, Item.malformed("not a JSON object: " + malformed.getMessage() + RecordParser.EXAMPLE));
        }
    }
}

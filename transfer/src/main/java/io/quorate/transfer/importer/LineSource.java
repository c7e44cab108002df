package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads JSON Lines: one object per line. Not thread-safe. */
public final class LineSource implements RecordSource {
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
    private long number;

    public LineSource(InputStream in, Predicate<String> ignores) {
        this.in = in;
        this.ignores = ignores;
    }

    @Override
    public Optional<Entry> next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long length = 0;
        long limit = RecordLine.MAX_BYTES;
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
                if (length <= RecordLine.MAX_BYTES && line.size() > limit) {
                    limit = limitOf(line.toString(StandardCharsets.ISO_8859_1));
                }
            }
            length += end - from;
            from = ended ? end + 1 : end;
        }
        if (length == 0 && !ended) {
            return Optional.empty();
        }
        number++;
        return Optional.of(new Entry("line " + number, parse(line, length, limit)));
    }

    private static long limitOf(String start) {
        if (!start.contains("\"elements\":")) {
            return RecordLine.MAX_BYTES;
        }
        return Math.clamp(
                Runtime.getRuntime().maxMemory() / (start.contains("Base64\":") ? BASE64_DIVISOR : TEXT_DIVISOR),
                RecordLine.MAX_BYTES,
                2L * Limits.MAX_STRING_BYTES);
    }

    private boolean fill() throws IOException {
        if (from == to) {
            from = 0;
            to = Math.max(0, in.read(chunk));
        }
        return from < to;
    }

    private ParseResult parse(ByteArrayOutputStream line, long length, long limit) {
        if (length > limit) {
            return new ParseResult.Unsupported("the line has " + length + " bytes; the limit is " + limit
                    + (limit > RecordLine.MAX_BYTES ? ", and depends on the heap (QUORATE_JAVA_OPTS=-Xmx)" : ""));
        }
        Bytes content = Bytes.wrap(line.toByteArray());
        // Concatenated files can have a byte-order mark on any line.
        boolean marked = content.startsWith(BYTE_ORDER_MARK);
        return RecordLine.read(marked ? content.slice(BYTE_ORDER_MARK.length(), content.length()) : content, ignores);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads JSON Lines: one object per line. Not thread-safe. */
public final class LineSource implements RecordSource {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final Bytes BYTE_ORDER_MARK = Bytes.copyOf(new byte[] {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF});

    private final InputStream in;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int from;
    private int to;
    private long number;

    public LineSource(InputStream in) {
        this.in = in;
    }

    @Override
    public Optional<Entry> next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long length = 0;
        boolean ended = false;
        while (!ended && fill()) {
            int end = from;
            while (end < to && chunk[end] != '\n') {
                end++;
            }
            ended = end < to;
            // An oversized line is only measured, not buffered.
            if (length <= RecordLine.MAX_BYTES) {
                line.write(chunk, from, end - from);
            }
            length += end - from;
            from = ended ? end + 1 : end;
        }
        if (length == 0 && !ended) {
            return Optional.empty();
        }
        number++;
        return Optional.of(new Entry("line " + number, parse(line, length)));
    }

    private boolean fill() throws IOException {
        if (from == to) {
            from = 0;
            to = Math.max(0, in.read(chunk));
        }
        return from < to;
    }

    private ParseResult parse(ByteArrayOutputStream line, long length) {
        if (length > RecordLine.MAX_BYTES) {
            return new ParseResult.Unsupported(
                    "the line has " + length + " bytes; the limit is " + RecordLine.MAX_BYTES);
        }
        Bytes content = Bytes.wrap(line.toByteArray());
        // Concatenated files can have a byte-order mark on any line.
        boolean marked = content.startsWith(BYTE_ORDER_MARK);
        return RecordLine.read(marked ? content.slice(BYTE_ORDER_MARK.length(), content.length()) : content);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

package io.quorate.server.text;

import java.io.IOException;
import java.io.Reader;

/** Keeps what a parser takes from a reader, so that parts of it can be had as they stand there. */
final class RecordingReader extends Reader {
    private final Reader reader;
    private final int maxChars;
    private final StringBuilder recorded = new StringBuilder();
    private long recordedFrom;

    /**
     * @param maxChars that are kept at once
     */
    RecordingReader(Reader reader, int maxChars) {
        this.reader = reader;
        this.maxChars = maxChars;
    }

    @Override
    public int read(char[] into, int from, int length) throws IOException {
        if (recorded.length() > maxChars) {
            throw new IOException("a JSON object is longer than " + maxChars + " characters");
        }
        int count = reader.read(into, from, length);
        if (count > 0) {
            recorded.append(into, from, count);
        }
        return count;
    }

    /** What stands between two places, counted from the beginning of it all. */
    String between(long from, long to) {
        return recorded.substring((int) (from - recordedFrom), (int) (to - recordedFrom));
    }

    /** What stands before the place is not asked for any more. */
    void discardBefore(long index) {
        recorded.delete(0, (int) (index - recordedFrom));
        recordedFrom = index;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}

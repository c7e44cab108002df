package io.quorate.platform.text;

import java.io.IOException;
import java.io.Reader;

/** Records the characters that a parser reads, so that ranges can be extracted verbatim. */
final class RecordingReader extends Reader {
    private final Reader reader;
    private final int maxChars;
    private final StringBuilder recorded = new StringBuilder();
    private long recordedFrom;
    private boolean keepsEarlier = true;

    /** @param maxChars the limit on the recorded text */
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
            if (!keepsEarlier) {
                discardBefore(recordedFrom + recorded.length());
            }
            recorded.append(into, from, count);
        }
        return count;
    }

    /** Returns the text between two offsets, counted from the start of the input. */
    String between(long from, long to) {
        return recorded.substring((int) (from - recordedFrom), (int) (to - recordedFrom));
    }

    /** While this is false, only the characters of the last read stay recorded. */
    void keepsEarlier(boolean keeps) {
        keepsEarlier = keeps;
    }

    void discardBefore(long index) {
        recorded.delete(0, (int) (index - recordedFrom));
        recordedFrom = index;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}

package io.quorate.client.stream;

import io.quorate.client.http.LineStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;

/** Lines that a test made up, and what the reader of them did. */
final class ScriptedLines implements LineStream {
    private final Deque<Line> lines;
    private final LongConsumer silences;
    private final Runnable onClose;

    /** @param silences is told how long the reader would wait for each line */
    ScriptedLines(List<Line> lines, LongConsumer silences, Runnable onClose) {
        this.lines = new ArrayDeque<>(lines);
        this.silences = silences;
        this.onClose = onClose;
    }

    @Override
    public Line next(long silenceMillis) {
        silences.accept(silenceMillis);
        return lines.removeFirst();
    }

    @Override
    public void close() {
        onClose.run();
    }
}

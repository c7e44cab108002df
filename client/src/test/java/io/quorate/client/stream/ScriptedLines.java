package io.quorate.client.stream;

import io.quorate.client.http.LineStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;

/** A scripted {@link LineStream}. */
final class ScriptedLines implements LineStream {
    private final Deque<Line> lines;
    private final LongConsumer silences;
    private final Runnable onClose;

    /** @param silences receives the idle timeout of each read */
    ScriptedLines(List<Line> lines, LongConsumer silences, Runnable onClose) {
        this.lines = new ArrayDeque<>(lines);
        this.silences = silences;
        this.onClose = onClose;
    }

    @Override
    public Line next(long idleTimeoutMillis) {
        silences.accept(idleTimeoutMillis);
        return lines.removeFirst();
    }

    @Override
    public void close() {
        onClose.run();
    }
}

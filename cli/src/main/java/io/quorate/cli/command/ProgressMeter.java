package io.quorate.cli.command;

import java.util.function.LongConsumer;

/**
 * Shows the number of keys transferred and the rate: updated in place on a terminal, otherwise on a new line every 10
 * seconds. If the process is interrupted, it prints how to resume.
 */
public final class ProgressMeter implements LongConsumer, AutoCloseable {
    private static final long TERMINAL_INTERVAL_NANOS = 250_000_000;
    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;
    private static final double SECOND_NANOS = 1e9;

    private final Output out;
    private final boolean inPlace = Terminal.isStderr();
    private final ShutdownHook interrupted;
    private final long startNanos = System.nanoTime();
    private long shownNanos = startNanos;
    private long first = -1;
    private volatile boolean shown;

    /** @param resumeHint the sentence that is printed after an interrupt */
    public ProgressMeter(Output out, String resumeHint) {
        this.out = out;
        this.interrupted = ShutdownHook.beforeExit(() -> {
            endLine();
            out.note("Interrupted." + resumeHint);
        });
    }

    @Override
    public void accept(long keys) {
        long nowNanos = System.nanoTime();
        first = first < 0 ? keys : first;
        if (nowNanos - shownNanos < (inPlace ? TERMINAL_INTERVAL_NANOS : LOG_INTERVAL_NANOS)) {
            return;
        }
        shownNanos = nowNanos;
        String line = line(keys - first, keys, nowNanos - startNanos);
        if (inPlace) {
            shown = true;
            out.noteInPlace(line);
        } else {
            out.note(line.strip());
        }
    }

    @Override
    public void close() {
        interrupted.close();
        endLine();
    }

    private void endLine() {
        if (shown) {
            out.note("");
            shown = false;
        }
    }

    /** The trailing spaces erase the rest of a longer previous line. */
    static String line(long keysThisRun, long keys, long nanos) {
        return keys + " keys, " + Math.round(keysThisRun * SECOND_NANOS / Math.max(1, nanos)) + " keys/s    ";
    }
}

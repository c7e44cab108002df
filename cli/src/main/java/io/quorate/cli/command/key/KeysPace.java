package io.quorate.cli.command.key;

import io.quorate.cli.command.OrderlyEnd;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Terminal;
import java.util.function.LongConsumer;

/**
 * Shows how many keys a transfer has done, and how many it does in a second: all the time on a terminal, now and then on a
 * line of its own elsewhere. If the transfer is interrupted, tells how to go on.
 */
public final class KeysPace implements LongConsumer {
    private static final long SHOW_EVERY_NANOS = 250_000_000;
    private static final long TELL_EVERY_NANOS = 10_000_000_000L;
    private static final double SECOND_NANOS = 1e9;

    private final Output out;
    private final boolean inPlace = Terminal.hasErrors();
    private final OrderlyEnd interrupted;
    private final long beganNanos = System.nanoTime();
    private long shownNanos = beganNanos;
    private long first = -1;
    private volatile boolean shown;

    /**
     * @param again how to go on
     */
    public KeysPace(Output out, String again) {
        this.out = out;
        this.interrupted = OrderlyEnd.telling(() -> {
            leaveLine();
            out.note("Interrupted." + again);
        });
    }

    @Override
    public void accept(long keys) {
        long nowNanos = System.nanoTime();
        first = first < 0 ? keys : first;
        if (nowNanos - shownNanos < (inPlace ? SHOW_EVERY_NANOS : TELL_EVERY_NANOS)) {
            return;
        }
        shownNanos = nowNanos;
        String line = line(keys - first, keys, nowNanos - beganNanos);
        if (inPlace) {
            shown = true;
            out.noteInPlace(line);
        } else {
            out.note(line.strip());
        }
    }

    /** Ends the display. */
    public void end() {
        interrupted.cancel();
        leaveLine();
    }

    private void leaveLine() {
        if (shown) {
            out.note("");
            shown = false;
        }
    }

    /** Spaces take away what a longer line left. */
    static String line(long keysHere, long keys, long nanos) {
        return keys + " keys, " + Math.round(keysHere * SECOND_NANOS / Math.max(1, nanos)) + " keys/s    ";
    }
}

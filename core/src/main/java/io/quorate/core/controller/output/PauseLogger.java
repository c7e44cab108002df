package io.quorate.core.controller.output;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.output.ControllerEffect.Log.Severity;
import java.util.Optional;
import java.util.function.Consumer;

/** Logs pauses of the controller's event loop: the first at once, then aggregated once a minute. */
public final class PauseLogger {
    private static final long INTERVAL_MILLIS = 60_000;

    /** A shorter pause is usual while a node starts on a busy machine. */
    private static final long WARNING_MILLIS = 1_000;

    private static final String EXPLANATION =
            ": its machine is overloaded or was suspended; the pause does not count against the workers";

    private Optional<Long> loggedNanos = Optional.empty();
    private int pauses;
    private long longestNanos;

    public void paused(long gapNanos, Now now, Consumer<ControllerEffect> effects) {
        pauses++;
        longestNanos = Math.max(longestNanos, gapNanos);
        if (loggedNanos.isEmpty() || now.hasElapsed(loggedNanos.get(), INTERVAL_MILLIS)) {
            String summary = pauses == 1 ? "" : ", the longest of " + pauses + " pauses since the last report";
            effects.accept(new Log(
                    longestNanos < WARNING_MILLIS * Now.NANOS_PER_MILLI ? Severity.INFO : Severity.WARNING,
                    "this controller was paused for " + longestNanos / Now.NANOS_PER_MILLI + " ms" + summary
                            + EXPLANATION));
            loggedNanos = Optional.of(now.monotonicNanos());
            pauses = 0;
            longestNanos = 0;
        }
    }
}

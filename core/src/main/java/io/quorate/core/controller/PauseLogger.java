package io.quorate.core.controller;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.ControllerEffect.Log;
import io.quorate.core.controller.ControllerEffect.Log.Severity;
import java.util.Optional;
import java.util.function.Consumer;

/** Says that a controller did not run in time: at once, and then once a minute for all times together. */
final class PauseLogger {
    private static final long INTERVAL_MILLIS = 60_000;
    private static final String EXPLANATION =
            ": its machine is too busy or was suspended; no worker is suspected for that";

    private Optional<Long> loggedNanos = Optional.empty();
    private int pauses;
    private long longestNanos;

    /** Notes that the controller did not run for that long. */
    void paused(long gapNanos, Now now, Consumer<ControllerEffect> effects) {
        pauses++;
        longestNanos = Math.max(longestNanos, gapNanos);
        if (loggedNanos.isEmpty() || now.hasElapsed(loggedNanos.get(), INTERVAL_MILLIS)) {
            String summary = pauses == 1 ? "" : ", the longest of " + pauses + " times since this was said last";
            effects.accept(new Log(
                    Severity.WARNING,
                    "this controller did not run for " + longestNanos / Now.NANOS_PER_MILLI + " ms" + summary
                            + EXPLANATION));
            loggedNanos = Optional.of(now.monotonicNanos());
            pauses = 0;
            longestNanos = 0;
        }
    }
}

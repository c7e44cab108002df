package io.quorate.acceptance.torture.fault;

import io.quorate.platform.threads.Pause;
import java.util.Set;

/**
 * An active fault.
 *
 * @param what the description for the report
 * @param affected the affected nodes
 * @param finish blocks for the duration of the fault, and then undoes it
 */
record ActiveFault(String what, Set<String> affected, Runnable finish) {
    /** Returns a fault that is held for a fixed time. Its description is extended by that time. */
    static ActiveFault timed(String what, long millis, Runnable heal, String... affected) {
        return new ActiveFault(what + " for %.1f s".formatted(millis / 1e3), Set.of(affected), () -> {
            Pause.millis(millis);
            heal.run();
        });
    }
}

package io.quorate.acceptance.torture.fault;

import io.quorate.platform.threads.Pause;
import java.util.Set;

/**
 * An active fault.
 *
 * @param what the description for the report
 * @param affected the affected nodes
 * @param fromNanos the start time, or {@link #FROM_HEAL}
 * @param hold blocks for the duration of the fault
 * @param heal undoes the fault
 */
record ActiveFault(String what, Set<String> affected, long fromNanos, Runnable hold, Runnable heal) {
    /** Measures unavailability from the end of the fault, because no node can respond before then. */
    static final long FROM_HEAL = Long.MIN_VALUE;

    ActiveFault {
        affected = Set.copyOf(affected);
    }

    /** Returns a fault that is held for a fixed time. Its description is extended by that time. */
    static ActiveFault timed(String what, Set<String> affected, long fromNanos, long millis, Runnable heal) {
        return new ActiveFault(what + forDuration(millis), affected, fromNanos, () -> Pause.millis(millis), heal);
    }

    /** The same for a fault of one node. */
    static ActiveFault timed(String what, String node, long fromNanos, long millis, Runnable heal) {
        return timed(what, Set.of(node), fromNanos, millis, heal);
    }

    static String forDuration(long millis) {
        return " for %.1f s".formatted(millis / 1e3);
    }
}

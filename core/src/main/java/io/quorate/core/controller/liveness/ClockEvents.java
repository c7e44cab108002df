package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ClusterEvent.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects clock problems for an active controller: workers whose clocks differ from its own, and steps of its own clock.
 * Only the latter reveal that the clocks of all nodes were stepped together.
 */
public final class ClockEvents {
    /** The remedy for clock skew, and its effect. */
    public static final String SKEW_ADVICE =
            "synchronize the clocks (NTP); until then, expiry times that clients send or read can be off by as much";

    /** Clock skew is reported only after this time, because a single delayed heartbeat looks like a slow clock. */
    private static final long MIN_SKEW_DURATION_MILLIS = 5_000;

    private final String controller;
    private final SteadyClock steady = new SteadyClock();

    public ClockEvents(String controller, Now now) {
        this.controller = controller;
        steady.read(now);
    }

    /** Returns the events since the last call. */
    public List<ClusterEvent> check(Collection<WorkerTracker> workers, Now now) {
        List<ClusterEvent> events = new ArrayList<>();
        long step = steady.read(now);
        if (step != 0) {
            String what = "the clock of controller " + controller + " was stepped " + SteadyClock.describe(step);
            String why = "TTLs keep counting down; absolute times follow the new clock";
            events.add(new ClusterEvent(now.wallMillis(), Kind.STEPPED, controller, 0, what, why));
        }
        for (WorkerTracker worker : workers) {
            if (!worker.up() || !worker.skewed()) {
                worker.skewedSinceNanos = OptionalLong.empty();
                worker.skewReported = false;
            } else if (worker.skewedSinceNanos.isEmpty()) {
                worker.skewedSinceNanos = OptionalLong.of(now.monotonicNanos());
            } else if (!worker.skewReported
                    && now.hasElapsed(worker.skewedSinceNanos.getAsLong(), MIN_SKEW_DURATION_MILLIS)) {
                worker.skewReported = true;
                String what = skew(worker.id, worker.skewMillis);
                events.add(new ClusterEvent(now.wallMillis(), Kind.SKEWED, worker.id, 0, what, SKEW_ADVICE));
            }
        }
        return events;
    }

    /** Describes the difference between a worker's clock and the controller's. */
    public static String skew(String worker, long skewMillis) {
        return "the clock of worker %s is %s %s the controller's"
                .formatted(worker, SteadyClock.size(skewMillis), skewMillis > 0 ? "ahead of" : "behind");
    }
}

package io.quorate.server.peer;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.PromiseInternal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What all links of one process share.
 *
 * @param vertx gives timers
 * @param context the one context on which everything happens
 * @param settings times and versions
 * @param self who this process is now
 * @param events told what arrives and how the links stand
 * @param counters the counts by peer
 * @param logThrottle keeps the log from repeating itself
 */
record LinkEnvironment(
        Vertx vertx,
        Context context,
        PeerSettings settings,
        Supplier<PeerIdentity> self,
        PeerEvents events,
        PeerCounters counters,
        LogThrottle logThrottle) {
    /** Moves an outcome to the context: servers and clients report theirs on other threads. */
    <T> Future<T> onContext(Future<T> outcome) {
        PromiseInternal<T> promise = ((ContextInternal) context).promise();
        outcome.onComplete(promise);
        return promise.future();
    }

    /** Remembers which log lines were said lately, so that a peer that tries for ever does not fill the log. */
    static final class LogThrottle {
        /** Ticks after which a line may be said again. */
        private static final int RESET_AFTER_TICKS = 60;

        private final Set<String> logged = new HashSet<>();
        private int ticks;

        /** Whether the line is new; it counts as said from then on. */
        boolean isNew(String line) {
            if (logged.size() >= PeerLimits.MAX_THROTTLED_LINES) {
                logged.clear();
            }
            return logged.add(line);
        }

        void tick() {
            ticks++;
            if (ticks >= RESET_AFTER_TICKS) {
                ticks = 0;
                logged.clear();
            }
        }
    }
}

package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.PromiseInternal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The state shared by all links of one node.
 *
 * @param context the event loop on which all link code runs
 * @param self supplies this node's current identity
 */
record LinkEnvironment(
        Vertx vertx,
        Context context,
        PeerSettings settings,
        Supplier<PeerIdentity> self,
        PeerEvents events,
        LogThrottle logThrottle) {
    /** Completes the result on the links' event loop; Vert.x servers and clients may use other threads. */
    <T> Future<T> onContext(Future<T> outcome) {
        PromiseInternal<T> promise = ((ContextInternal) context).promise();
        outcome.onComplete(promise);
        return promise.future();
    }

    /** Suppresses repeated log lines, so that endless reconnect attempts do not flood the log. */
    static final class LogThrottle {
        private static final int RESET_AFTER_TICKS = 60;

        private final Set<String> logged = new HashSet<>();
        private int ticks;

        /** Records the line and returns whether it should be logged. */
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

package io.quorate.node.wiring;

import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;

/**
 * The event loop for controllers and for the HTTP heartbeats of workers. Their code runs too seldom to be optimized, and
 * would hold up a worker's requests for milliseconds (ADR 14). It is the loop that accepts connections, which is
 * otherwise idle.
 */
public final class ControlLoop {
    private ControlLoop() {}

    public static Context newContext(Vertx vertx) {
        VertxInternal internal = (VertxInternal) vertx;
        return internal.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(internal.acceptorEventLoopGroup().next())
                .build();
    }
}

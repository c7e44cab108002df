package io.quorate.node.wiring;

import io.quorate.platform.failure.StartupException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits with a timeout, off the event loop, for a node to start or to close its ports. */
public final class BoundedWait {
    private static final Logger LOG = LoggerFactory.getLogger(BoundedWait.class);
    private static final long START_SECONDS = 30;
    private static final long CLOSE_SECONDS = 5;

    private BoundedWait() {}

    private static CompletableFuture<Void> on(Context loop, Supplier<Future<Void>> step) {
        Promise<Void> done = Promise.promise();
        // A composition turns an exception of the step into a failure.
        loop.runOnContext(_ -> Future.succeededFuture().compose(_ -> step.get()).onComplete(done));
        return done.future().toCompletionStage().toCompletableFuture();
    }

    /**
     * Runs the startup on an event loop, and waits for it.
     *
     * @param node the kind of node, for the error message
     * @param undo runs if startup fails
     */
    public static void untilStarted(Context loop, Supplier<Future<Void>> start, String node, Runnable undo)
            throws StartupException {
        try {
            on(loop, start).get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            undo.run();
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new StartupException(String.valueOf(cause.getMessage()), cause);
        } catch (TimeoutException e) {
            undo.run();
            throw new StartupException("The " + node + " did not start within " + START_SECONDS + " s.", e);
        } catch (InterruptedException e) {
            undo.run();
            Thread.currentThread().interrupt();
            throw new StartupException("Startup was interrupted.", e);
        }
    }

    /** A timeout is only logged: the ports are closed at process exit in any case. */
    public static void untilClosed(Context loop, Supplier<Future<Void>> closing) {
        try {
            on(loop, closing).get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The ports were not closed cleanly", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

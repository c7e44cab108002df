package io.quorate.server.wiring;

import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits, off the event loop and for a bounded time, until a process has started or has closed its ports. */
public final class BoundedWait {
    private static final Logger LOG = LoggerFactory.getLogger(BoundedWait.class);
    private static final long START_SECONDS = 30;
    private static final long CLOSE_SECONDS = 5;

    private BoundedWait() {}

    /**
     * @param node what is started, for the message
     * @param undo run when it does not start
     */
    public static void untilStarted(Future<?> start, String node, Runnable undo) throws StartupException {
        try {
            start.toCompletionStage().toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS);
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
            throw new StartupException("The start was interrupted.", e);
        }
    }

    /** Ports that are not closed in time are closed when the process ends. */
    public static void untilClosed(Future<?> closing) {
        try {
            closing.toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The ports were not closed in order", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.quorate.server.redis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Limits the commands in flight across all connections of a worker. A connection without a permit waits in FIFO order
 * with its socket paused. This keeps event loop iterations short for any number of clients, so that messages from other
 * workers are not starved. Confined to the event loop.
 */
final class CommandPermits {
    private final int limit;
    private final Executor eventLoop;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int acquired;
    private boolean isWakeupScheduled;

    /** @param eventLoop runs a step in a later iteration */
    CommandPermits(int limit, Executor eventLoop) {
        this.limit = limit;
        this.eventLoop = eventLoop;
    }

    boolean isFull() {
        return acquired >= limit;
    }

    /** Calls back once when a permit is available. Call only while {@link #isFull}. */
    void await(Runnable whenFree) {
        waiting.addLast(whenFree);
    }

    /** Acquires permits, or releases them if the number is negative. */
    void adjust(int more) {
        acquired += more;
        if (!isWakeupScheduled && !isFull() && !waiting.isEmpty()) {
            isWakeupScheduled = true;
            eventLoop.execute(this::wakeWaiters);
        }
    }

    private void wakeWaiters() {
        isWakeupScheduled = false;
        while (!isFull() && !waiting.isEmpty()) {
            waiting.removeFirst().run();
        }
    }
}

package io.quorate.server.redis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Bounds the commands that all connections of a worker have under way. Connections that find no place wait in turn with
 * their sockets paused. So turns of the event loop stay short however many clients there are, and other workers are
 * heard. Used on the event loop only.
 */
final class CommandPermits {
    private final int limit;
    private final Executor eventLoop;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int acquired;
    private boolean isWakeupScheduled;

    /** @param eventLoop runs a step on the event loop after what it does now */
    CommandPermits(int limit, Executor eventLoop) {
        this.limit = limit;
        this.eventLoop = eventLoop;
    }

    boolean isFull() {
        return acquired >= limit;
    }

    /** Calls once when there is a place again; to be asked for only when there is none. */
    void await(Runnable whenFree) {
        waiting.addLast(whenFree);
    }

    /** Takes so many more places, or gives them back when it is negative. */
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

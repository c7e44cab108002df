package io.quorate.server.redis;

import io.quorate.core.cluster.Now;
import io.quorate.core.port.ClientMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Limits the commands in flight across all connections of a worker, and the time spent on dispatching them. A connection
 * without a permit waits in FIFO order with its socket paused. This keeps event loop iterations short for any number of
 * clients, so that messages from other workers are not starved. Confined to the event loop.
 */
final class CommandPermits {
    /** Dispatching pauses once it has taken this much longer than all other work. */
    private static final long MAX_BURST_NANOS = 20 * Now.NANOS_PER_MILLI;

    private final int limit;
    private final Executor eventLoop;
    private final ClientMemory.Timer timer;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int acquired;
    private long burstNanos;
    private long lastEndNanos = System.nanoTime();
    private boolean isWakeupScheduled;

    /** @param eventLoop runs a step in a later iteration */
    CommandPermits(int limit, Executor eventLoop, ClientMemory.Timer timer) {
        this.limit = limit;
        this.timer = timer;
        this.eventLoop = eventLoop;
    }

    boolean isFull() {
        return acquired >= limit || burstNanos > MAX_BURST_NANOS;
    }

    /** Counts the time for which a connection has decoded and dispatched. */
    void charge(long startNanos, long endNanos) {
        if (burstNanos <= MAX_BURST_NANOS) {
            burstNanos = Math.max(0, burstNanos - Math.max(0, startNanos - lastEndNanos)) + endNanos - startNanos;
            lastEndNanos = endNanos;
            if (burstNanos > MAX_BURST_NANOS) {
                // Unlike a task, a timer lets the event loop poll its sockets first.
                timer.after(1, () -> {
                    burstNanos = 0;
                    wakeWaiters();
                });
            }
        }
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

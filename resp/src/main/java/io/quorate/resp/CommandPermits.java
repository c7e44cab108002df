package io.quorate.resp;

import io.quorate.core.cluster.Now;
import io.quorate.platform.heap.ClientMemory;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * Limits the commands in flight across all connections of a worker, and the time spent on dispatching them. A connection
 * without a permit waits in FIFO order with its socket paused. This keeps event loop iterations short for any number of
 * clients, so that messages from other workers are not starved. Confined to the event loop.
 *
 * <p>Commands that wait for a lock or a leader keep their permits, and may have all of them. So a connection never waits
 * for a permit while it has less than an equal <em>share</em> of the limit, which is at least one command. Together, the
 * shares are as large as the limit, rounded up for each connection.
 */
final class CommandPermits {
    /** Dispatching pauses once it has taken this much longer than all other work. */
    private static final long MAX_BURST_NANOS = 20 * Now.NANOS_PER_MILLI;

    private final int limit;
    private final IntSupplier connections;
    private final Executor eventLoop;
    private final ClientMemory.Timer timer;
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
    private int acquired;
    private long burstNanos;
    private long lastEndNanos = System.nanoTime();
    private boolean isWakeupScheduled;

    /** @param eventLoop runs a step in a later iteration */
    CommandPermits(int limit, IntSupplier connections, Executor eventLoop, ClientMemory.Timer timer) {
        this.limit = limit;
        this.connections = connections;
        this.timer = timer;
        this.eventLoop = eventLoop;
    }

    boolean isFull() {
        return acquired >= limit || isPaused();
    }

    /** Whether a connection with this many pending commands may dispatch another without waiting for its turn. */
    boolean isWithinShare(int pending) {
        return (long) pending * connections.getAsInt() < limit && !isPaused();
    }

    private boolean isPaused() {
        return burstNanos > MAX_BURST_NANOS;
    }

    /** Counts the time for which a connection has decoded and dispatched, and returns its end. */
    long charge(long startNanos, long endNanos) {
        if (!isPaused()) {
            burstNanos = Math.max(0, burstNanos - Math.max(0, startNanos - lastEndNanos)) + endNanos - startNanos;
            lastEndNanos = endNanos;
            if (isPaused()) {
                // Unlike a task, a timer lets the event loop poll its sockets first.
                timer.after(1, this::endPause);
            }
        }
        return endNanos;
    }

    /** Wakes the waiters even without a free permit, because any of them may be within its share. */
    private void endPause() {
        burstNanos = 0;
        for (int left = waiting.size(); left > 0 && !isPaused() && !waiting.isEmpty(); left--) {
            waiting.removeFirst().run();
        }
    }

    /** Calls back once, when a permit is available or a pause has ended. Call only while {@link #isFull}. */
    void await(Runnable wakeup) {
        waiting.addLast(wakeup);
    }

    void cancel(Runnable wakeup) {
        waiting.remove(wakeup);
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

    /** The permits of one connection. */
    final class Holder implements Runnable {
        private final Runnable resume;
        private int held;
        private boolean isWaiting;

        /** @param resume called when a wait has ended */
        Holder(Runnable resume) {
            this.resume = resume;
        }

        /** If no permit is available, the connection waits for one. A reply may bring it within its share before that. */
        boolean mayDispatch(int pending) {
            if (isWithinShare(pending)) {
                return true;
            }
            if (!isWaiting && isFull()) {
                isWaiting = true;
                await(this);
            }
            return !isWaiting;
        }

        @Override
        public void run() {
            isWaiting = false;
            resume.run();
        }

        boolean isWaiting() {
            return isWaiting;
        }

        void stopWaiting() {
            if (isWaiting) {
                isWaiting = false;
                cancel(this);
            }
        }

        void hold(int permits) {
            adjust(permits - held);
            held = permits;
        }
    }
}

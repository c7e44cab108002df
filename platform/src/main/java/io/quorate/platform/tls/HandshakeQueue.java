package io.quorate.platform.tls;

import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Admits new TLS handshakes in the order of their arrival, so that in a burst those that have begun can finish. Their
 * tasks run off the event loop. Thread-safe.
 *
 * <p>A handshake has a permit only while the server computes its first reply, so a slow client delays nobody.
 */
final class HandshakeQueue {
    /** BoringSSL signs on the event loop, so this also limits the signatures of one iteration. */
    static final int MAX_STARTING = 4;

    private final Semaphore permits = new Semaphore(MAX_STARTING, true);

    /** Returns the executor for the tasks of one connection's handshake. */
    Executor executorFor(Channel channel) {
        AtomicBoolean isNew = new AtomicBoolean(true);
        return task -> Thread.startVirtualThread(isNew.getAndSet(false) ? () -> admit(channel, task) : task);
    }

    /** Nothing is computed for a client that has given up. */
    private void admit(Channel channel, Runnable task) {
        permits.acquireUninterruptibly();
        if (!channel.isActive()) {
            permits.release();
            return;
        }
        try {
            task.run();
        } finally {
            releaseLater(channel);
        }
    }

    /** The task has queued its continuation. A timer runs after that, and after the event loop has polled its sockets. */
    private void releaseLater(Channel channel) {
        try {
            var _ = channel.eventLoop().schedule(() -> permits.release(), 1, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            permits.release();
        }
    }
}

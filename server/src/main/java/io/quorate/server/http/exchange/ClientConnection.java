package io.quorate.server.http.exchange;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An open connection: the moment by which its client must have made progress, and how much it has not yet accepted of
 * what it was answered.
 */
final class ClientConnection {
    /** When more bytes than this wait for the client to accept them, its further requests wait. */
    private static final long CONGESTED_BYTES = 256 << 10;

    private static final int ESTIMATED_HEADER_BYTES = 512;

    private final Runnable abort;
    private final HttpSettings.Limit limits;
    private final Queue<Runnable> waiting = new ArrayDeque<>(1);
    private Optional<Credentials> cachedCredentials = Optional.empty();
    private final Caller anonymous;
    private @Nullable Caller certified;
    private Caller caller;
    private boolean hasDeadline;
    private long phase;
    private long deadlineNanos;
    private long unsentBytes;

    /**
     * @param abort closes the connection without waiting for what is on its way
     * @param source the address of the client
     */
    ClientConnection(Runnable abort, HttpSettings.Limit limits, String source) {
        this.abort = abort;
        this.anonymous = Caller.anonymous(source);
        this.caller = anonymous;
        this.limits = limits;
        awaitRequest();
    }

    /** Who its client is without credentials. */
    Caller anonymous() {
        return anonymous;
    }

    /** Who its client is by the certificate that was shown when it was opened. */
    Caller certified(Supplier<Optional<Caller>> user) {
        if (certified == null) {
            certified = user.get().orElse(anonymous);
        }
        return certified;
    }

    /** Whose credentials these are, if they were right before on this connection. */
    Optional<Caller> cachedCaller(Credentials credentials) {
        return cachedCredentials.filter(credentials::constantTimeEquals).map(_ -> caller);
    }

    void cacheCaller(Credentials credentials, Caller authenticated) {
        cachedCredentials = Optional.of(credentials);
        caller = authenticated;
    }

    /** From now on the client is to send the rest of a body. */
    void awaitBody() {
        startDeadline(limits.bodyMillis());
    }

    /** From now on it is the server's turn, which bounds itself. */
    void awaitServer() {
        phase++;
        hasDeadline = false;
    }

    /**
     * From now on the client is to accept an answer, and then to send a request. What is written while it has yet to accept
     * something gives it no more time: only what it accepts does.
     */
    void awaitDrain(Future<Void> written, int bodyBytes) {
        if (written.isComplete()) {
            awaitRequest();
            return;
        }
        if (unsentBytes == 0 || !hasDeadline) {
            startDeadline(limits.writeMillis());
        }
        long bytes = (long) bodyBytes + ESTIMATED_HEADER_BYTES;
        unsentBytes += bytes;
        long writePhase = phase;
        written.onComplete(done -> {
            unsentBytes -= bytes;
            if (writePhase == phase && unsentBytes > 0) {
                deadlineNanos = after(limits.writeMillis());
            } else if (writePhase == phase) {
                awaitRequest();
            }
            if (!isCongested() && !waiting.isEmpty()) {
                waiting.remove().run();
            }
        });
    }

    /** Whether the client is so far behind in accepting answers that it is not to be given more. */
    boolean isCongested() {
        return unsentBytes > CONGESTED_BYTES;
    }

    /** Runs the step when the client has accepted more. The server hands out one request at a time, so one waits. */
    void onDrain(Runnable step) {
        waiting.add(step);
    }

    /** Cuts the connection if its client was too slow. */
    void abortIfTimedOut(long nowNanos) {
        if (hasDeadline && nowNanos - deadlineNanos > 0) {
            abort.run();
        }
    }

    private void awaitRequest() {
        startDeadline(limits.idleMillis());
    }

    private void startDeadline(long millis) {
        phase++;
        hasDeadline = true;
        deadlineNanos = after(millis);
    }

    private static long after(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }
}

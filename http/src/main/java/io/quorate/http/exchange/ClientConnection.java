package io.quorate.http.exchange;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.platform.heap.ClientMemory;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client connection: its cached identity, the deadline for the client's next step (send a request,
 * send a body, or read a response), and the unsent response bytes that trigger backpressure.
 */
final class ClientConnection implements ClientMemory.Holder {
    /** Above this many unsent bytes, the client's further requests are paused. */
    private static final long CONGESTED_BYTES = 256 << 10;

    /** The timeouts for a body apply to each part of this size, so that a large one can cross a slow link. */
    static final int PROGRESS_BYTES = 1 << 20;

    private static final int ESTIMATED_HEADER_BYTES = 512;

    private final Runnable abort;
    private final HttpSettings.Limit limits;
    private final ClientMemory.Account memory;
    private final Queue<Runnable> waiting = new ArrayDeque<>(1);
    private Optional<Credentials> cachedCredentials = Optional.empty();
    private final Caller anonymous;
    private @Nullable Caller certificateCaller;
    private Caller caller;
    private boolean hasDeadline;
    private long phase;
    private long deadlineNanos;
    private long receivedBytes;
    private long unsentBytes;

    /** Whether the client has closed its sending side so late that it may have timed out. */
    boolean mayHaveLeft;

    /**
     * @param abort closes the connection without flushing
     * @param source the client's address
     */
    ClientConnection(Runnable abort, HttpSettings.Limit limits, ClientMemory memory, String source) {
        this.memory = memory.open(this);
        this.abort = abort;
        this.anonymous = Caller.anonymous(source);
        this.caller = anonymous;
        this.limits = limits;
        awaitRequest();
    }

    @Override
    public long heldBytes() {
        return receivedBytes + unsentBytes;
    }

    @Override
    public void abort() {
        abort.run();
    }

    void closed() {
        memory.close();
    }

    /** Counts the part of a body that has arrived; returns whether there is memory for it. */
    boolean receiving(long bodyBytes, long declaredBytes) {
        if (bodyBytes / PROGRESS_BYTES > receivedBytes / PROGRESS_BYTES) {
            deadlineNanos = after(limits.bodyMillis());
        }
        receivedBytes = bodyBytes;
        memory.announce(declaredBytes);
        return memory.mayKeep();
    }

    void received() {
        receivedBytes = 0;
        memory.announce(0);
        memory.update();
    }

    /** Another {@link #PROGRESS_BYTES} of a response have been written. */
    void progressed() {
        deadlineNanos = after(limits.writeMillis());
    }

    Caller anonymous() {
        return anonymous;
    }

    /** Returns the caller identified by the connection's client certificate. */
    Caller certificateCaller(Supplier<Optional<Caller>> user) {
        if (certificateCaller == null) {
            certificateCaller = user.get().orElse(anonymous);
        }
        return certificateCaller;
    }

    /** Returns the caller if these credentials were already verified on this connection. */
    Optional<Caller> cachedCaller(Credentials credentials) {
        return cachedCredentials.filter(credentials::constantTimeEquals).map(_ -> caller);
    }

    void cacheCaller(Credentials credentials, Caller authenticated) {
        cachedCredentials = Optional.of(credentials);
        caller = authenticated;
    }

    void awaitBody() {
        startDeadline(limits.bodyMillis());
    }

    /** Suspends the deadline while the server works; the request timeout applies instead. */
    void awaitServer() {
        phase++;
        hasDeadline = false;
    }

    /**
     * Waits for the client to read a response, and then for its next request. Only the client's progress extends the
     * write deadline; further writes do not.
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
            memory.update();
            if (writePhase == phase && unsentBytes > 0) {
                deadlineNanos = after(limits.writeMillis());
            } else if (writePhase == phase) {
                awaitRequest();
            }
            if (!isCongested() && !waiting.isEmpty()) {
                waiting.remove().run();
            }
        });
        memory.update();
    }

    boolean isCongested() {
        return unsentBytes > CONGESTED_BYTES;
    }

    /**
     * Runs the step once the congestion clears. The server delivers one request at a time, so at most one step waits.
     */
    void onDrain(Runnable step) {
        waiting.add(step);
    }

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

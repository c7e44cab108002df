package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.http.Transport;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** What the calls of a client and of all its views share. Thread-safe. */
public final class CallRunner implements AutoCloseable {
    static final Refusal INTERRUPTED = Refusal.unreached("The thread was interrupted before the request was sent.");

    final Router router;
    final RetryLoop retryLoop;
    final SessionWrites sessions;

    /** Limits the calls in flight. */
    final Semaphore permits;

    private final Transport transport;
    private final CallTiming timing;
    private final ClientSettings settings;
    private final Executor executor;

    /** @param executor runs each task on a thread that may block */
    public CallRunner(
            Router router, Transport transport, CallTiming timing, ClientSettings settings, Executor executor) {
        this.router = router;
        this.retryLoop = new RetryLoop(router, transport, timing, settings);
        this.sessions = new SessionWrites(retryLoop, router, timing, settings);
        this.permits = new Semaphore(settings.maxInFlight());
        this.transport = transport;
        this.timing = timing;
        this.settings = settings;
        this.executor = executor;
    }

    public CallTiming timing() {
        return timing;
    }

    public ClientSettings settings() {
        return settings;
    }

    public Executor executor() {
        return executor;
    }

    /** Returns the deadline of a call that starts now. */
    public Deadline deadline() {
        return Deadline.in(settings.deadline(), timing.nanoTime());
    }

    /** @throws IllegalStateException if the client is closed */
    public void requireOpen() {
        if (timing.isClosed()) {
            throw new IllegalStateException("this client is closed");
        }
    }

    /** Aborts every call, whether it is waiting for a response, a retry or a permit. */
    @Override
    public void close() {
        timing.close();
        transport.close();
    }
}

package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.lock.Lease;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Keeps a key with a TTL alive. Validity counts from the time at which a write was sent, which precedes the time from
 * which the cluster counts (Gray and Cheriton, 1989). Thread-safe.
 */
final class RenewedLease implements Lease {
    private static final int RENEWALS_PER_TTL = 4;
    private static final int VALID_PERCENT = 80;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ClientCalls calls;
    private final Command renewal;
    private final Revision token;
    private final long intervalNanos;
    private final long validNanos;
    private final Runnable onKeyFree;
    private final CompletableFuture<Refusal> lost = new CompletableFuture<>();
    private long renewedNanos;
    private boolean closed;
    private boolean hasSentRenewal;

    /**
     * @param sentNanos when the write that created the key was sent
     * @param onKeyFree runs once the key is deleted, unless a request for it may still be in flight
     */
    RenewedLease(
            ClientCalls calls,
            Bytes key,
            Value value,
            Duration timeToLive,
            Revision token,
            long sentNanos,
            Runnable onKeyFree) {
        this.onKeyFree = onKeyFree;
        this.calls = calls;
        // A renewed key is never reused, so a late renewal can neither revive this lease nor affect another.
        this.renewal = new Command.Put(key, value, new Condition.Exists(), Lifetime.of(timeToLive));
        this.token = token;
        this.intervalNanos = timeToLive.toNanos() / RENEWALS_PER_TTL;
        this.validNanos = timeToLive.toNanos() / 100 * VALID_PERCENT;
        this.renewedNanos = sentNanos;
    }

    /** Renews the lease until it is closed or lost. */
    void keepAlive() {
        Refusal why = Refusal.of(Problem.DEADLINE, "The lease was not renewed in time.");
        try {
            long pauseNanos = remainingNanos() - validNanos + intervalNanos;
            while (!awaitClose(Math.min(pauseNanos, remainingNanos())) && beginRenewal()) {
                long sentNanos = System.nanoTime();
                // On another thread, because the call may outlast the lease.
                WriteResult result = CompletableFuture.supplyAsync(
                                () -> write(renewal), calls.runner().executor())
                        .get(remainingNanos(), TimeUnit.NANOSECONDS);
                if (result instanceof WriteResult.ConditionFailed) {
                    why = Refusal.of(Problem.KEY_NOT_FOUND, "The key of the lease has expired or was deleted.");
                    break;
                }
                pauseNanos = RETRY_NANOS;
                if (result instanceof WriteResult.Applied) {
                    renewed(sentNanos);
                    pauseNanos = sentNanos + intervalNanos - System.nanoTime();
                } else if (result instanceof WriteResult.NotApplied refused) {
                    why = refused.why();
                }
            }
        } catch (ExecutionException e) {
            why = Refusal.unreached("The lease cannot be renewed: " + e.getCause() + ".");
        } catch (TimeoutException expired) {
            // The reason is the error of the previous renewal, if it had one.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lost.complete(why);
        }
    }

    private boolean awaitClose(long nanos) throws InterruptedException, ExecutionException {
        try {
            lost.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (CancellationException released) {
            return true;
        } catch (TimeoutException due) {
            return false;
        }
    }

    private synchronized boolean beginRenewal() {
        hasSentRenewal = true;
        return isHeld();
    }

    private WriteResult write(Command command) {
        return calls.write(command, WriteOptions.defaults()).run();
    }

    /** A response that arrives after the validity has ended does not restore it. */
    private synchronized void renewed(long sentNanos) {
        if (isHeld()) {
            renewedNanos = sentNanos;
        }
    }

    private synchronized long remainingNanos() {
        return renewedNanos + validNanos - System.nanoTime();
    }

    @Override
    public Revision token() {
        return token;
    }

    @Override
    public boolean isHeld() {
        return !lost.isDone() && remainingNanos() > 0;
    }

    @Override
    public CompletableFuture<Refusal> lost() {
        return lost.copy();
    }

    @Override
    public void close() {
        lost.cancel(false);
        boolean isReusable;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            isReusable = !hasSentRenewal;
        }

        if (release(calls, renewal.key()) && isReusable) {
            onKeyFree.run();
        }
    }

    /** Deletes the key of a lease, even if the thread is interrupted; returns whether that is confirmed. */
    static boolean release(ClientCalls calls, Bytes key) {
        boolean interrupted = Thread.interrupted();
        try {
            return calls.write(new Command.Delete(key), WriteOptions.defaults()).run() instanceof WriteResult.Applied;
        } catch (IllegalStateException clientClosed) {
            // The key expires.
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

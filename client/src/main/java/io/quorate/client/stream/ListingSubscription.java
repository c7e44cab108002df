package io.quorate.client.stream;

import io.quorate.client.ListedKey;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;

/**
 * Emits the keys of a listing to a subscriber on demand. The emitting thread exits when the demand is exhausted, so a
 * slow subscriber holds one page and no thread.
 */
public final class ListingSubscription implements Flow.Subscription {
    private final PagedListing keys;
    private final Flow.Subscriber<? super ListedKey> subscriber;
    private final Executor threads;
    private long demand;
    private boolean invalidRequest;
    /** Whether a thread is calling the subscriber. Only one may do so at a time. */
    private boolean emitting = true;
    /** Whether the subscription has completed, failed or been cancelled. */
    private boolean terminated;

    private ListingSubscription(PagedListing keys, Flow.Subscriber<? super ListedKey> subscriber, Executor threads) {
        this.keys = keys;
        this.subscriber = subscriber;
        this.threads = threads;
    }

    public static void start(PagedListing keys, Flow.Subscriber<? super ListedKey> subscriber, Executor threads) {
        ListingSubscription subscription = new ListingSubscription(keys, subscriber, threads);
        threads.execute(() -> {
            subscriber.onSubscribe(subscription);
            subscription.emit();
        });
    }

    private void emit() {
        while (canEmit()) {
            emitNext();
        }
    }

    private synchronized boolean canEmit() {
        emitting = !terminated && (demand > 0 || invalidRequest);
        return emitting;
    }

    private void emitNext() {
        boolean hasNext;
        try {
            requireValidDemand();
            hasNext = keys.hasNext();
        } catch (RuntimeException failure) {
            if (terminate()) {
                subscriber.onError(failure);
            }
            return;
        }
        if (hasNext && consumeDemand()) {
            subscriber.onNext(keys.next());
        }
        if (keys.isExhausted() && terminate()) {
            subscriber.onComplete();
        }
    }

    private synchronized void requireValidDemand() {
        if (invalidRequest) {
            throw new IllegalArgumentException("a subscriber must request at least one key");
        }
    }

    /** Consumes one unit of demand, and returns whether the subscription is still active. */
    private synchronized boolean consumeDemand() {
        if (demand < Long.MAX_VALUE) {
            demand--;
        }
        return !terminated;
    }

    /** Returns whether this call terminated the subscription. */
    private synchronized boolean terminate() {
        boolean first = !terminated;
        terminated = true;
        return first;
    }

    @Override
    public void request(long more) {
        if (addDemand(more)) {
            threads.execute(this::emit);
        }
    }

    private synchronized boolean addDemand(long more) {
        invalidRequest |= more <= 0;
        long sum = demand + Math.max(0, more);
        demand = sum < 0 ? Long.MAX_VALUE : sum;
        boolean startsEmitting = !emitting && !terminated;
        emitting |= startsEmitting;
        return startsEmitting;
    }

    @Override
    public void cancel() {
        terminate();
    }
}

package io.quorate.client.stream;

import io.quorate.client.ListedKey;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;

/**
 * Tells a subscriber the keys of a listing, as many as it asks for, on a thread that ends when no more are wanted: a slow
 * subscriber holds a page and no thread.
 */
public final class ListingSubscription implements Flow.Subscription {
    private final PagedListing keys;
    private final Flow.Subscriber<? super ListedKey> subscriber;
    private final Executor threads;
    private long demand;
    private boolean invalidRequest;
    /** Whether a thread is telling the subscriber; only one may at a time. */
    private boolean emitting = true;
    /** Whether nothing more will be told. */
    private boolean terminated;

    private ListingSubscription(PagedListing keys, Flow.Subscriber<? super ListedKey> subscriber, Executor threads) {
        this.keys = keys;
        this.subscriber = subscriber;
        this.threads = threads;
    }

    /** Begins to tell the subscriber the keys. */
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
            throw new IllegalArgumentException("a subscriber has to ask for at least one key");
        }
    }

    /** Counts the next key; answers whether it may still be told. */
    private synchronized boolean consumeDemand() {
        if (demand < Long.MAX_VALUE) {
            demand--;
        }
        return !terminated;
    }

    /** Ends the subscription; answers whether it was not over before. */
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

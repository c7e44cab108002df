package io.quorate.client.stream;

import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;

/** Emits the events of a watch to a subscriber on demand, from a dedicated thread. */
final class WatchSubscription implements Flow.Subscription {
    private final Flow.Subscriber<? super WatchEvent> subscriber;
    private final Demand demand = new Demand();
    private final ResumingWatch watch;
    private volatile boolean cancelled;
    private volatile boolean invalidRequest;

    private WatchSubscription(
            ClientWatches watches, WatchOptions options, Flow.Subscriber<? super WatchEvent> subscriber) {
        this.subscriber = subscriber;
        this.watch = watches.start(options, demand::close);
    }

    /** Starts a watch for the subscriber, or calls {@code onError} if that is not possible. */
    static void start(
            ClientWatches watches,
            WatchOptions options,
            Flow.Subscriber<? super WatchEvent> subscriber,
            Executor threads) {
        WatchSubscription subscription;
        try {
            subscription = new WatchSubscription(watches, options, subscriber);
        } catch (WatchEndedException | IllegalStateException failure) {
            subscriber.onSubscribe(new EmptySubscription());
            subscriber.onError(failure);
            return;
        }
        threads.execute(subscription::emit);
    }

    /** The subscription for a watch that could not start. */
    private record EmptySubscription() implements Flow.Subscription {
        @Override
        public void request(long more) {}

        @Override
        public void cancel() {}
    }

    private void emit() {
        try (watch) {
            subscriber.onSubscribe(this);
            while (emitNext()) {
                // Each call emits one event.
            }
        }
    }

    /** Emits the next event, and returns whether more may follow. */
    private boolean emitNext() {
        Optional<WatchEvent> next;
        try {
            next = demand.take() ? watch.next() : Optional.empty();
        } catch (RuntimeException failure) {
            fail(failure);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            next = Optional.empty();
        }
        if (invalidRequest) {
            fail(new IllegalArgumentException("a subscriber must request at least one event"));
        } else if (!cancelled) {
            next.ifPresentOrElse(subscriber::onNext, subscriber::onComplete);
        }
        return next.isPresent() && !cancelled;
    }

    private void fail(RuntimeException failure) {
        if (!cancelled) {
            subscriber.onError(failure);
        }
    }

    @Override
    public void request(long more) {
        if (more > 0) {
            demand.add(more);
        } else {
            invalidRequest = true;
            demand.close();
            watch.close();
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
        watch.close();
    }
}

package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.stream.ResumingWatch;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.SystemTiming;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A watch that can be read with a timeout, and that restarts when it fails. One thread reads it. */
final class PolledWatch implements AutoCloseable {
    private static final int MAX_QUEUED_EVENTS = 256;
    private static final long RESTART_MILLIS = 1_000;

    private final BlockingQueue<WatchEvent> events = new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
    private final CallTiming timing = new SystemTiming();
    private final ClientCalls calls;
    private volatile @Nullable ResumingWatch watch;

    private PolledWatch(ClientCalls calls) {
        this.calls = calls;
    }

    /** Changes may be missed before each {@link WatchEvent.Progress}, but not after the last one. */
    static PolledWatch start(ClientCalls calls, ClientWatches watches, Bytes prefix) {
        PolledWatch polled = new PolledWatch(calls);
        calls.runner()
                .executor()
                .execute(() -> polled.run(watches, WatchOptions.of(prefix).withoutValues()));
        return polled;
    }

    private void run(ClientWatches watches, WatchOptions options) {
        try {
            do {
                forward(watches, options);
            } while (timing.pause(RESTART_MILLIS));
        } catch (InterruptedException | IllegalStateException clientClosed) {
            // The reader's next request reports it.
        }
    }

    private void forward(ClientWatches watches, WatchOptions options) throws InterruptedException {
        try (ResumingWatch started = watches.start(calls.scope(), options, () -> {})) {
            watch = started;
            while (!timing.isClosed()) {
                Optional<WatchEvent> event = started.take();
                if (event.isEmpty()) {
                    return;
                }
                events.put(event.get());
            }
        } catch (WatchEndedException ended) {
            // Until the restart, the reader's timeouts make it poll.
        }
    }

    /** Returns the next event, or empty after the timeout. */
    Optional<WatchEvent> poll(long timeoutNanos) throws InterruptedException {
        return Optional.ofNullable(events.poll(timeoutNanos, TimeUnit.NANOSECONDS));
    }

    /** Closes the connection on another thread, so that a lock's new holder does not wait for that. */
    @Override
    public void close() {
        timing.close();
        events.clear();
        ResumingWatch open = watch;
        if (open != null) {
            calls.runner().executor().execute(open::close);
        }
    }
}

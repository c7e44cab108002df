package io.quorate.client;

import io.quorate.client.stream.ResumingWatch;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A blocking stream of changes to keys.
 *
 * <pre>{@code
 * try (Watch watch = client.watch(WatchOptions.of(Bytes.utf8("order/")))) {
 *     for (WatchEvent event : watch) {
 *         handle(event);
 *         save(event.position());
 *     }
 * }
 * }</pre>
 *
 * <p>Iteration ends when the watch or its client is closed, or when the thread is interrupted; the interrupt status
 * stays set. It throws {@link WatchEndedException} if the watch cannot continue. Nothing is read ahead beyond the
 * connection's buffer, so a slow consumer applies backpressure. If the worker closes a blocked connection, the watch
 * resumes from its position.
 *
 * <p>A watch is iterated once, by one thread. Any thread may call {@link #close}.
 */
public final class Watch implements Iterable<WatchEvent>, AutoCloseable {
    private final ResumingWatch watch;
    private final Iterator<WatchEvent> events = Stream.generate(this::take)
            .takeWhile(Optional::isPresent)
            .map(Optional::orElseThrow)
            .iterator();

    Watch(ResumingWatch watch) {
        this.watch = watch;
    }

    private Optional<WatchEvent> take() {
        try {
            return watch.take();
        } catch (InterruptedException e) {
            watch.close();
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Returns the iterator over the remaining events. Every call returns the same iterator. */
    @Override
    public Iterator<WatchEvent> iterator() {
        return events;
    }

    /**
     * Closes the connection. A thread that waits for an event returns immediately, or when its current connection
     * attempt ends.
     */
    @Override
    public void close() {
        watch.close();
    }
}

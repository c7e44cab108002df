package io.quorate.core.scan;

import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Runs an asynchronous step for each of some items, a limited number at a time. Not thread-safe. */
public final class FanOut<T> {
    private final Iterator<T> items;
    private final int maxInFlight;
    private final BiConsumer<T, Runnable> step;
    private final Runnable onEnd;
    private int inFlight;
    private boolean isStarting;

    private FanOut(Iterator<T> items, int maxInFlight, BiConsumer<T, Runnable> step, Runnable onEnd) {
        this.items = items;
        this.maxInFlight = maxInFlight;
        this.step = step;
        this.onEnd = onEnd;
    }

    /**
     * @param items taken one at a time, so that {@link Stream#takeWhile} can end them after a failure
     * @param step runs its second argument when it has ended
     * @param onEnd runs after all steps that have started
     */
    public static <T> void run(Stream<T> items, int maxInFlight, BiConsumer<T, Runnable> step, Runnable onEnd) {
        new FanOut<>(items.iterator(), maxInFlight, step, onEnd).advance();
    }

    /** A step may end at once, and must not recurse once for each item. */
    private void advance() {
        if (isStarting) {
            return;
        }
        isStarting = true;
        while (inFlight < maxInFlight && items.hasNext()) {
            inFlight++;
            step.accept(items.next(), () -> {
                inFlight--;
                advance();
            });
        }
        isStarting = false;
        if (inFlight == 0) {
            onEnd.run();
        }
    }
}

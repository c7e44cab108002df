package io.quorate.core.collection;

import java.util.function.Consumer;

/**
 * Unwinds a command that needs more than its {@link PageSource} supplies. The source knows why. A tree operation that
 * throws it has changed nothing, unless the command is over a limit.
 */
public final class PageUnavailable extends RuntimeException {

    private final boolean isOverLimit;

    /** @param isOverLimit whether the command is refused, so that finding its other pages is pointless */
    public PageUnavailable(boolean isOverLimit) {
        super(null, null, false, false);
        this.isOverLimit = isOverLimit;
    }

    /**
     * Runs the action for every element, and throws only at the end. The source then records all missing pages at once,
     * and the command need not run again for each of them.
     */
    public static <T> void forEach(Iterable<T> elements, Consumer<T> action) {
        PageUnavailable unavailable = null;
        for (T element : elements) {
            try {
                action.accept(element);
            } catch (PageUnavailable missed) {
                unavailable = missed;
                if (missed.isOverLimit) {
                    break;
                }
            }
        }
        if (unavailable != null) {
            throw unavailable;
        }
    }
}

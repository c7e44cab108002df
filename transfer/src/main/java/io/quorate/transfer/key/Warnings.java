package io.quorate.transfer.key;

import io.quorate.platform.text.Printable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** What a transfer has to tell its user. It prints each warning once, and remembers whether data was lost. Thread-safe. */
public final class Warnings {
    /** Beyond this many different warnings, earlier ones may be repeated. */
    private static final int MAX_REMEMBERED = 1_000;

    private final Consumer<String> out;
    private final Set<String> printed = new HashSet<>();
    private boolean hasLoss;

    public Warnings(Consumer<String> out) {
        this.out = out;
    }

    /** Prints a remark that is no warning, such as a better option. */
    public void note(String text) {
        out.accept(Printable.of(text));
    }

    /** Reports something that the user may not expect, but that is no certain loss. */
    public synchronized void warn(String text) {
        if (!printed.contains(text)) {
            if (printed.size() == MAX_REMEMBERED) {
                printed.clear();
            }
            printed.add(text);
            note(text);
        }
    }

    /** Reports data that is left out or changed. */
    public synchronized void lose(String text) {
        hasLoss = true;
        warn(text);
    }

    /** Whether there was any warning or loss. */
    public synchronized boolean hasWarned() {
        return !printed.isEmpty();
    }

    public synchronized boolean hasLoss() {
        return hasLoss;
    }
}

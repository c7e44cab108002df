package io.quorate.acceptance.torture.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Collects the violations of a run. Thread-safe. */
public final class Violations {
    private final Consumer<String> events;
    private final List<String> violations = new CopyOnWriteArrayList<>();

    /** @param events receives each violation immediately */
    public Violations(Consumer<String> events) {
        this.events = events;
    }

    /** Records a violated guarantee. */
    public void violation(String what) {
        violations.add(what);
        events.accept("VIOLATION: " + what);
    }

    /** Records a violation unless the guarantee holds. */
    @SuppressWarnings("AnnotateFormatMethod")
    public void require(boolean holds, String format, Object... arguments) {
        if (!holds) {
            violation(format.formatted(arguments));
        }
    }

    public List<String> violations() {
        return List.copyOf(violations);
    }
}

package io.quorate.server.wiring.controller;

import io.quorate.core.access.AccessRules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Changes of the rules of access, one after the other, so that each builds on the one before. */
final class AccessChangeQueue {
    private static final int MAX_WAITING = 256;

    private record Change(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {}

    private final Supplier<AccessRules> current;
    private final BiConsumer<AccessRules, Consumer<Optional<String>>> proposer;
    private final Deque<Change> waiting = new ArrayDeque<>();
    private boolean inFlight;

    /** @param proposer has rules decided that follow those of the moment */
    AccessChangeQueue(Supplier<AccessRules> current, BiConsumer<AccessRules, Consumer<Optional<String>>> proposer) {
        this.current = current;
        this.proposer = proposer;
    }

    void add(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {
        if (waiting.size() >= MAX_WAITING) {
            callback.accept(Optional.of("too many changes wait: try again"));
            return;
        }
        waiting.addLast(new Change(change, callback));
        next();
    }

    private void next() {
        if (inFlight || waiting.isEmpty()) {
            return;
        }
        inFlight = true;
        Change first = waiting.removeFirst();
        AccessRules before = current.get();
        proposer.accept(first.change().apply(before).succeeding(before), problem -> {
            inFlight = false;
            first.callback().accept(problem);
            next();
        });
    }
}

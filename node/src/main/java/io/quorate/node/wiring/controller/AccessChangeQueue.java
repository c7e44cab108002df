package io.quorate.node.wiring.controller;

import io.quorate.core.access.AccessRules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Serializes updates to the access rules, so that each is computed from the result of the previous one. */
final class AccessChangeQueue {
    private static final int MAX_WAITING = 256;

    private record Change(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {}

    private final Supplier<AccessRules> current;
    private final BiConsumer<AccessRules, Consumer<Optional<String>>> proposer;
    private final Deque<Change> waiting = new ArrayDeque<>();
    private boolean inFlight;

    /** @param proposer submits the next version of the rules */
    AccessChangeQueue(Supplier<AccessRules> current, BiConsumer<AccessRules, Consumer<Optional<String>>> proposer) {
        this.current = current;
        this.proposer = proposer;
    }

    void add(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback) {
        if (waiting.size() >= MAX_WAITING) {
            callback.accept(Optional.of("Too many changes are pending. Try again."));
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

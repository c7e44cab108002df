package io.quorate.core.controller;

import io.quorate.core.backup.RoundId;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Batches the directives for all of a worker's partitions into one message. */
final class DirectiveOutbox {
    private static final int MAX_DIRECTIVES_PER_MESSAGE = 16_384;

    private final SortedMap<String, List<Directive>> directives = new TreeMap<>();

    void add(String worker, Directive directive) {
        directives.computeIfAbsent(worker, id -> new ArrayList<>()).add(directive);
    }

    void flush(RoundId round, Consumer<ControllerEffect> effects) {
        directives.forEach((worker, all) -> {
            for (int from = 0; from < all.size(); from += MAX_DIRECTIVES_PER_MESSAGE) {
                int to = Math.min(all.size(), from + MAX_DIRECTIVES_PER_MESSAGE);
                effects.accept(new ControllerEffect.SendDirectives(
                        worker, new Message.Directives(all.subList(from, to), round)));
            }
        });
        directives.clear();
    }
}

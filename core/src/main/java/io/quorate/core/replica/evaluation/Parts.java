package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The changes of a long request, in encoded parts that each fit into an entry. Whoever logs a part removes it.
 *
 * @param freshIds the collections that the request has created, and that {@code freshPages} belong to
 * @param freshPages parts with pages that no stored key refers to, so that they can be logged before the decision
 * @param others all other changes, in their order; the last part ends with the retry record
 */
public record Parts(List<Bytes> freshIds, Deque<Bytes> freshPages, Deque<Bytes> others) {

    public static Parts none() {
        return new Parts(List.of(), new ArrayDeque<>(), new ArrayDeque<>());
    }

    public int size() {
        return freshPages.size() + others.size();
    }

    public boolean isEmpty() {
        return size() == 0;
    }
}

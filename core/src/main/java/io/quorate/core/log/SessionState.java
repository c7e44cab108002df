package io.quorate.core.log;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The outcomes of a session's writes. They form one record that each write rewrites, so a write, its outcome and the
 * removal of older outcomes are atomic, and the session expires as a whole.
 *
 * @param lowest the lowest sequence number that the client may still retry; lower outcomes are discarded
 * @param outcomes by sequence number, from {@code lowest} on
 */
public record SessionState(long lowest, SortedMap<Long, IdempotencyRecord> outcomes) {
    public static final SessionState NEW = new SessionState(1, new TreeMap<>());

    public SessionState {
        outcomes = new TreeMap<>(outcomes);
    }

    public Optional<IdempotencyRecord> outcome(long sequence) {
        return Optional.ofNullable(outcomes.get(sequence));
    }

    /** Returns this state without the outcomes below that sequence number. */
    public SessionState from(long number) {
        return number == lowest ? this : new SessionState(number, outcomes.tailMap(number));
    }

    public SessionState with(long sequence, IdempotencyRecord outcome) {
        SortedMap<Long, IdempotencyRecord> more = new TreeMap<>(outcomes);
        more.put(sequence, outcome);
        return new SessionState(lowest, more);
    }

    @Override
    public SortedMap<Long, IdempotencyRecord> outcomes() {
        return Collections.unmodifiableSortedMap(outcomes);
    }
}

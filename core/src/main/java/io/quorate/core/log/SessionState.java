package io.quorate.core.log;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is remembered of a session's writes. It is one record, renewed with each write. So a write, its outcome, and
 * what it allows to be forgotten take effect in one step, and the session ends as a whole.
 *
 * @param lowest the lowest number that the client may still ask about; every write below it is forgotten
 * @param outcomes the outcomes of writes from {@code lowest} on, by their numbers
 */
public record SessionState(long lowest, SortedMap<Long, IdempotencyRecord> outcomes) {
    /** The state of a session in which nothing was written. */
    public static final SessionState NEW = new SessionState(1, new TreeMap<>());

    public SessionState {
        outcomes = new TreeMap<>(outcomes);
    }

    /** The outcome of the write with that number, if it is remembered. */
    public Optional<IdempotencyRecord> outcome(long sequence) {
        return Optional.ofNullable(outcomes.get(sequence));
    }

    /** This state without the writes below that number. */
    public SessionState from(long number) {
        return number == lowest ? this : new SessionState(number, outcomes.tailMap(number));
    }

    /** This state with the outcome of one more write. */
    public SessionState with(long sequence, IdempotencyRecord outcome) {
        SortedMap<Long, IdempotencyRecord> more = new TreeMap<>(outcomes);
        more.put(sequence, outcome);
        return new SessionState(lowest, more);
    }

    /** The outcomes by their numbers, ascending; read-only. */
    @Override
    public SortedMap<Long, IdempotencyRecord> outcomes() {
        return Collections.unmodifiableSortedMap(outcomes);
    }
}

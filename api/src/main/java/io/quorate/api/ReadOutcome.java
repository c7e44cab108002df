package io.quorate.api;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The outcome of a read. */
public sealed interface ReadOutcome {
    /** The replica that served the read; empty if none did. */
    default Optional<Served> answeredBy() {
        return Optional.empty();
    }

    /** The key exists and has this record. */
    record Found(Record record, Served served) implements ReadOutcome {
        @Override
        public Optional<Served> answeredBy() {
            return Optional.of(served);
        }
    }

    /** The key does not exist. */
    record Missing(Served served) implements ReadOutcome {
        @Override
        public Optional<Served> answeredBy() {
            return Optional.of(served);
        }
    }

    /** The read failed. Reads have no side effects, so a retry is safe. */
    record NotServed(Problem problem, String detail) implements ReadOutcome {}

    /**
     * The replica that served a read.
     *
     * @param worker the worker's id
     * @param role {@code leader}, {@code follower}, {@code learner} or {@code fenced}
     * @param consistency the guarantee provided
     * @param applied the last entry applied to the replica
     * @param stalenessMillis an upper bound on the staleness of the result; 0 if linearizable, empty if unknown
     */
    record Served(String worker, String role, Consistency consistency, Revision applied, OptionalLong stalenessMillis) {
        /** The staleness is 0 for a linearizable read, and otherwise unknown. */
        public Served(String worker, String role, Consistency consistency, Revision applied) {
            this(
                    worker,
                    role,
                    consistency,
                    applied,
                    consistency == Consistency.LINEARIZABLE ? OptionalLong.of(0) : OptionalLong.empty());
        }

        /** Returns the upper bound on the staleness; empty if it is unknown. */
        public Optional<Duration> staleness() {
            return stalenessMillis.stream().mapToObj(Duration::ofMillis).findFirst();
        }
    }
}

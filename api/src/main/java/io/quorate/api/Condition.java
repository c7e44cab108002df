package io.quorate.api;

import java.util.List;
import java.util.Optional;

/** A precondition on a command's key. The leader evaluates it in log order. */
public sealed interface Condition {
    /** The maximum number of revisions in one condition. */
    int MAX_REVISIONS = 64;

    /** Whether the condition holds for the current record; an expired record counts as absent. */
    boolean holds(Optional<Record> current);

    /** Always holds, whether or not the key exists. */
    record Always() implements Condition {
        @Override
        public boolean holds(Optional<Record> current) {
            return true;
        }
    }

    /** The key exists. */
    record Exists() implements Condition {
        @Override
        public boolean holds(Optional<Record> current) {
            return current.isPresent();
        }
    }

    /** The key does not exist. */
    record Absent() implements Condition {
        @Override
        public boolean holds(Optional<Record> current) {
            return current.isEmpty();
        }
    }

    /**
     * The key has one of these revisions.
     *
     * @param revisions at most {@link #MAX_REVISIONS}; an empty list never matches
     */
    record AnyOf(List<Revision> revisions) implements Condition {
        public AnyOf {
            revisions = List.copyOf(revisions);
            requireWithinLimit(revisions);
        }

        @Override
        public boolean holds(Optional<Record> current) {
            return current.filter(record -> revisions.contains(record.revision()))
                    .isPresent();
        }
    }

    /**
     * The key does not exist or has none of these revisions.
     *
     * @param revisions at most {@link #MAX_REVISIONS}
     */
    record NoneOf(List<Revision> revisions) implements Condition {
        public NoneOf {
            revisions = List.copyOf(revisions);
            requireWithinLimit(revisions);
        }

        @Override
        public boolean holds(Optional<Record> current) {
            return current.filter(record -> revisions.contains(record.revision()))
                    .isEmpty();
        }
    }

    /** The condition that always holds. */
    Condition ALWAYS = new Always();

    /** Returns the condition that the key has this revision or, for {@link Revision#NONE}, does not exist. */
    static Condition hasRevision(Revision revision) {
        return revision.equals(Revision.NONE) ? new Absent() : new AnyOf(List.of(revision));
    }

    private static void requireWithinLimit(List<Revision> revisions) {
        if (revisions.size() > MAX_REVISIONS) {
            throw new IllegalArgumentException("a condition can list at most " + MAX_REVISIONS + " revisions");
        }
    }
}

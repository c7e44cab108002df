package io.quorate.simulation.history;

import io.quorate.api.Revision;

/** The version of a key that a condition expects or finds. */
public sealed interface Version {
    record Absent() implements Version {
        @Override
        public String toString() {
            return "absent";
        }
    }

    record At(Revision revision) implements Version {
        @Override
        public String toString() {
            return revision.toString();
        }
    }
}

package io.quorate.api;

import java.util.List;

/** The outcome of polling a partition for changes. */
public sealed interface WatchOutcome {
    /**
     * All matching changes from the requested position to the end of an entry.
     *
     * @param changes the changes, in log order
     * @param upTo the last entry that was completely examined
     * @param worker the worker that served the request
     */
    record Changes(List<KeyChange> changes, Revision upTo, String worker) implements WatchOutcome {
        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /** The request failed. It can be retried unless the position is no longer retained. */
    record NotServed(Problem problem, String detail) implements WatchOutcome {}
}

package io.quorate.simulation.history;

import io.quorate.api.Revision;
import java.util.Optional;

/**
 * An operation as the model sees it. Equal steps have the same effect on every state.
 *
 * @param revision of the write's log entry, if any operation reveals it
 */
record Step(Call call, Result result, Optional<Revision> revision) {
    /** Whether the step writes nothing. It may still reveal a revision. */
    boolean isObserver() {
        return result instanceof Result.ReadValue || result instanceof Result.ConditionFailed;
    }
}

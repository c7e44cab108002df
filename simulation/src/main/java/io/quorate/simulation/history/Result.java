package io.quorate.simulation.history;

import io.quorate.api.Revision;
import java.util.Optional;

/** The result of a call, as the client saw it. */
public sealed interface Result {
    /**
     * A successful read.
     *
     * @param value empty if the key does not exist
     * @param revision of the value, if returned
     */
    record ReadValue(Optional<String> value, Optional<Revision> revision) implements Result {
        public ReadValue {
            if (value.isEmpty() && revision.isPresent()) {
                throw new IllegalArgumentException("a key that does not exist has no revision: " + revision.get());
            }
        }
    }

    /**
     * A successful write.
     *
     * @param revision of its log entry, if returned
     * @param existed whether the key existed before, if returned
     * @param total the result of {@link Call.Add}, if returned
     */
    record Applied(Optional<Revision> revision, Optional<Boolean> existed, Optional<Long> total) implements Result {}

    /** The condition of a write failed, because the key had this version. */
    record ConditionFailed(Version current) implements Result {}

    /** The call had no effect and never will. */
    record NotApplied() implements Result {}

    /** A write may take effect at any time after its start, or never. Also used for calls without a response. */
    record Unknown() implements Result {}
}

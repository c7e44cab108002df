package io.quorate.core.redis;

import io.quorate.api.Problem;
import java.util.List;

/** The outcome of a {@link RunRequest}. */
public sealed interface RunOutcome {

    /**
     * The first units have run, and their changes are committed. The others have not run and never will.
     *
     * @param replies one for each of those units, at least one
     * @param acks the replicas known to have the changes on disk, including the leader; 0 if there are no changes
     * @param publishedIndex the last log entry in which the units published a message; 0 if there is none
     * @param isRetry as in the attempt that produced this outcome
     */
    record Done(List<Reply> replies, int acks, long publishedIndex, boolean isRetry) implements RunOutcome {}

    /** No unit has changed anything. */
    record NotServed(Problem problem, String detail) implements RunOutcome {}

    /** Any number of the first units may have been applied. */
    record Unknown() implements RunOutcome {}

    /** Leader → gateway: nothing has run, because the leader needs the source of a script. */
    record ScriptMissing() implements RunOutcome {}
}

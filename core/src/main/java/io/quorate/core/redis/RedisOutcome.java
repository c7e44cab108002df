package io.quorate.core.redis;

import io.quorate.api.Problem;
import java.util.List;

/** The outcome of a {@link RedisBatch}. */
public sealed interface RedisOutcome {

    /**
     * The first atomic commands have run, and their changes are committed or, in a relaxed database, released. The others
     * have not run and never will.
     *
     * @param replies one for each of those atomic commands, at least one
     * @param acks the replicas known to have the changes, including the leader; 0 if there are no changes
     * @param publishedIndex the last log entry in which the atomic commands published a message; 0 if there is none
     * @param isRetry as in the attempt that produced this outcome
     * @param relaxedTerm the leader's term if the replicas may not have synced the changes; otherwise 0
     * @param waitedNanos how long a blocking command has waited; set by the gateway
     */
    record Done(List<Reply> replies, int acks, long publishedIndex, boolean isRetry, long relaxedTerm, long waitedNanos)
            implements RedisOutcome {
        public Done(List<Reply> replies, int acks, long publishedIndex, boolean isRetry) {
            this(replies, acks, publishedIndex, isRetry, 0, 0);
        }

        public Done with(List<Reply> others) {
            return new Done(others, acks, publishedIndex, isRetry, relaxedTerm, waitedNanos);
        }

        public Done waited(long nanos) {
            return new Done(replies, acks, publishedIndex, isRetry, relaxedTerm, nanos);
        }
    }

    /** No atomic command has changed anything. */
    record NotServed(Problem problem, String detail) implements RedisOutcome {}

    /** Any number of the first atomic commands may have been applied. */
    record Unknown() implements RedisOutcome {}

    /** Leader → gateway: nothing has run, because the leader needs the source of a script. */
    record ScriptMissing() implements RedisOutcome {}

    /**
     * Leader → gateway: this step of a blocking command has consumed no element.
     *
     * @param ticket see {@link RedisBatch.Wait}
     * @param command the command for the following steps, without the {@code $} of XREAD
     * @param isRetry as in the attempt that produced this outcome
     */
    record Blocked(long ticket, Arguments command, boolean isRetry) implements RedisOutcome {}

    /** Leader → gateway, at any time: a blocking command or a refused request should be sent again. */
    record Woken() implements RedisOutcome {}
}

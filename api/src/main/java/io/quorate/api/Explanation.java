package io.quorate.api;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The timing trace of an applied write, in microseconds since the gateway received it.
 *
 * <p>Each node measures with its own monotonic clock. The one-way delay between two nodes is assumed to be half the
 * round-trip time, so times from different nodes may be off by that much.
 *
 * @param takenBy the gateway: the worker that received the client's request
 * @param leader the partition's leader
 * @param partition the partition of the written keys
 * @param revision the entry's log position
 * @param quorum the number of replicas that had to persist the entry
 * @param arrivedMicros when the leader received the write
 * @param appendedMicros when the leader had evaluated it and appended it to its log
 * @param committedMicros when the leader learned that the write quorum had persisted it
 * @param answeredMicros when it was applied and the leader could respond
 * @param explainedMicros when the leader sent this trace, after the other replicas had reported or timed out
 * @param replicas the timings of each replica, the leader first
 */
public record Explanation(
        String takenBy,
        String leader,
        int partition,
        Revision revision,
        int quorum,
        long arrivedMicros,
        long appendedMicros,
        long committedMicros,
        long answeredMicros,
        long explainedMicros,
        List<ReplicaTimes> replicas) {
    public Explanation {
        replicas = List.copyOf(replicas);
    }

    /**
     * The timings of one replica; a time is empty if it was not reported before the response.
     *
     * @param receivedMicros when the replica received the entry
     * @param onDiskMicros when the entry was durable on its disk
     * @param acknowledgedMicros when the leader received the acknowledgement
     * @param appliedMicros when the replica applied the entry
     */
    public record ReplicaTimes(
            String worker,
            OptionalLong receivedMicros,
            OptionalLong onDiskMicros,
            OptionalLong acknowledgedMicros,
            OptionalLong appliedMicros) {
        private ReplicaTimes shifted(long micros) {
            return new ReplicaTimes(
                    worker,
                    shifted(receivedMicros, micros),
                    shifted(onDiskMicros, micros),
                    shifted(acknowledgedMicros, micros),
                    shifted(appliedMicros, micros));
        }

        private static OptionalLong shifted(OptionalLong time, long micros) {
            return time.isPresent() ? OptionalLong.of(time.getAsLong() + micros) : time;
        }
    }

    /** Returns this trace relative to the worker that forwarded the write, with {@code micros} added to every time. */
    public Explanation takenBy(String worker, long micros) {
        return new Explanation(
                worker,
                leader,
                partition,
                revision,
                quorum,
                arrivedMicros + micros,
                appendedMicros + micros,
                committedMicros + micros,
                answeredMicros + micros,
                explainedMicros + micros,
                replicas.stream().map(replica -> replica.shifted(micros)).toList());
    }

    /**
     * Returns when the write would have committed without the given replica, based on the acknowledgements received
     * before the response. Empty if it would not have, and for the leader, whose loss requires an election first.
     */
    public OptionalLong committedWithout(String worker) {
        if (worker.equals(leader)) {
            return OptionalLong.empty();
        }
        LongStream acknowledged = replicas.stream()
                .filter(replica -> !replica.worker().equals(worker))
                .filter(replica -> !replica.worker().equals(leader))
                .flatMapToLong(replica -> replica.acknowledgedMicros().stream());
        OptionalLong own = replicas.stream()
                .filter(replica -> replica.worker().equals(leader))
                .flatMapToLong(replica -> replica.acknowledgedMicros().stream())
                .findFirst();
        long[] others = acknowledged.sorted().toArray();
        if (own.isEmpty() || others.length < quorum - 1) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(quorum == 1 ? own.getAsLong() : Math.max(own.getAsLong(), others[quorum - 2]));
    }
}

package io.quorate.core.replica.rules;

import io.quorate.api.Session;
import io.quorate.core.cluster.Now;

/**
 * The settings of a worker's core.
 *
 * @param leaseNanos L: how long a granted lease lasts, from when its request was sent
 * @param driftPerMille the most by which two monotonic clocks drift apart, in thousandths
 * @param stallNanos a leader that has not reached its quorum for this long reports it and takes no more writes
 * @param resendNanos how long to wait before an unacknowledged message is sent again
 * @param commitNoticeNanos how long to wait before followers are told of the last commit if there is nothing else to
 *     send
 * @param retainedBytes entries that each replica keeps in memory for followers that lag
 * @param transferBytes entries that the whole worker keeps in memory for replicas that are sent a snapshot or lag,
 *     until they have caught up
 * @param appendBytes entries in one message, approximately; a single entry may be larger
 * @param inFlightBytes entries of a partition that were sent to one replica and are not acknowledged, approximately
 * @param requestBytes clients' requests under way on this worker; the same limit applies to its leaders' entries that
 *     wait for their quorum
 * @param maxBacklogBytes records that wait for this worker's disk. Above this, it ignores entries of other leaders,
 *     which send them again; above twice as many, it refuses client writes
 * @param maxUncommittedBytes entries of a partition that wait for their quorum; further writes are refused
 * @param maxWaiting requests that wait in one partition for a leader, a lease or a load
 * @param idempotencyMillis how long the outcome of a repeatable write is remembered, in log time
 * @param maxIdempotencyRecords how many such outcomes and sessions a partition remembers; further ones are refused
 * @param sessionIdleMillis a session ends after this much log time without a write
 */
public record WorkerSettings(
        long leaseNanos,
        int driftPerMille,
        long stallNanos,
        long resendNanos,
        long commitNoticeNanos,
        long retainedBytes,
        long transferBytes,
        long appendBytes,
        long inFlightBytes,
        long requestBytes,
        long maxBacklogBytes,
        long maxUncommittedBytes,
        int maxWaiting,
        long idempotencyMillis,
        int maxIdempotencyRecords,
        long sessionIdleMillis) {
    /** The product's settings. */
    public static final WorkerSettings STANDARD = new WorkerSettings(
            600 * Now.NANOS_PER_MILLI,
            10,
            1_000 * Now.NANOS_PER_MILLI,
            250 * Now.NANOS_PER_MILLI,
            20 * Now.NANOS_PER_MILLI,
            1 << 20,
            64 << 20,
            512 << 10,
            2 << 20,
            256 << 20,
            12 << 20,
            16 << 20,
            10_000,
            600_000,
            100_000,
            Session.IDLE_MILLIS);

    /** The approximate sum of {@link #STANDARD}'s limits, including copies on their way. */
    public static final long STANDARD_WORK_BYTES = 256L << 20;

    /**
     * These settings for a worker with this much memory besides its tables. Limits in bytes shrink in proportion,
     * except {@code retainedBytes} and {@code appendBytes}; requests may take a quarter.
     */
    public WorkerSettings within(long workBytes) {
        double share = Math.min(1, (double) workBytes / STANDARD_WORK_BYTES);
        return new WorkerSettings(
                leaseNanos,
                driftPerMille,
                stallNanos,
                resendNanos,
                commitNoticeNanos,
                retainedBytes,
                (long) (share * transferBytes),
                appendBytes,
                (long) (share * inFlightBytes),
                workBytes / 4,
                (long) (share * maxBacklogBytes),
                (long) (share * maxUncommittedBytes),
                maxWaiting,
                idempotencyMillis,
                maxIdempotencyRecords,
                sessionIdleMillis);
    }

    /** How long a member that grants a lease is bound, from when it received the request: L·(1+ρ)/(1−ρ), rounded up. */
    public long promiseNanos() {
        return leaseNanos / (1_000 - driftPerMille) * (1_000 + driftPerMille) + 1_000;
    }
}

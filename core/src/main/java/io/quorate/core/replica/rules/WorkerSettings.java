package io.quorate.core.replica.rules;

import io.quorate.api.Session;
import io.quorate.core.cluster.Now;

/**
 * The settings of a worker's core.
 *
 * @param leaseNanos L, the lease duration, counted from when the request was sent
 * @param driftPerMille ρ, the maximum drift between two monotonic clocks
 * @param stallNanos after this long without a quorum, a leader reports a stall and rejects writes
 * @param resendNanos the initial resend timeout
 * @param commitUpdateDelayNanos the delay before an empty append carries the commit index
 * @param retainedBytes applied entries retained per replica for lagging followers
 * @param transferBytes entries pinned per worker for peers that receive a snapshot or lag
 * @param spareBytes further pinned entries per worker, which only large replicas may borrow
 * @param appendBytes entries per message; a single entry may be larger
 * @param inFlightBytes unacknowledged entries per partition and peer
 * @param requestBytes in-flight client requests per worker; also limits its leaders' uncommitted entries
 * @param maxBacklogBytes records queued for the disk. Above this the worker drops appends from other leaders; above
 *     twice this it rejects client writes
 * @param maxUncommittedBytes uncommitted entries per partition; further writes are rejected
 * @param maxWaiting requests per partition that wait for a leader, a lease or a load
 * @param idempotencyMillis the TTL of an idempotency record, in log time
 * @param maxIdempotencyRecords idempotency records and sessions per partition
 * @param sessionIdleMillis a session expires after this much log time without a write
 */
public record WorkerSettings(
        long leaseNanos,
        int driftPerMille,
        long stallNanos,
        long resendNanos,
        long commitUpdateDelayNanos,
        long retainedBytes,
        long transferBytes,
        long spareBytes,
        long appendBytes,
        long inFlightBytes,
        long requestBytes,
        long maxBacklogBytes,
        long maxUncommittedBytes,
        int maxWaiting,
        long idempotencyMillis,
        int maxIdempotencyRecords,
        long sessionIdleMillis) {
    /** The production settings. */
    public static final WorkerSettings STANDARD = new WorkerSettings(
            600 * Now.NANOS_PER_MILLI,
            10,
            1_000 * Now.NANOS_PER_MILLI,
            250 * Now.NANOS_PER_MILLI,
            20 * Now.NANOS_PER_MILLI,
            1 << 20,
            64 << 20,
            0,
            512 << 10,
            2 << 20,
            256 << 20,
            12 << 20,
            16 << 20,
            10_000,
            600_000,
            100_000,
            Session.IDLE_MILLIS);

    /** The approximate sum of {@link #STANDARD}'s limits, including in-flight copies. */
    public static final long STANDARD_WORK_BYTES = 256L << 20;

    /**
     * Scales these settings to the memory available besides the memtables. Byte limits shrink in proportion, except
     * {@code appendBytes}; requests get a quarter.
     */
    public WorkerSettings within(long workBytes, long retainedBytes, long spareBytes) {
        double share = Math.min(1, (double) workBytes / STANDARD_WORK_BYTES);
        return new WorkerSettings(
                leaseNanos,
                driftPerMille,
                stallNanos,
                resendNanos,
                commitUpdateDelayNanos,
                retainedBytes,
                (long) (share * transferBytes),
                spareBytes,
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

    /** Returns how long a grant binds a member, from receipt of the request: L·(1+ρ)/(1−ρ), rounded up. */
    public long promiseNanos() {
        return leaseNanos / (1_000 - driftPerMille) * (1_000 + driftPerMille) + 1_000;
    }
}

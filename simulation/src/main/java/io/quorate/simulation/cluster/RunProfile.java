package io.quorate.simulation.cluster;

import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.simulation.machine.Timeline;
import java.util.List;

/**
 * The parameters that vary between seeds, apart from faults.
 *
 * @param maxSyncMicros maximum latency of a disk write; some seeds have slow disks everywhere
 * @param maxCallPauseMicros maximum time between two client calls
 * @param maxIdempotencyRecords per partition
 * @param appendBytes maximum size of an append message
 * @param busyProbability probability that an event loop is busy with unmodelled work after an iteration
 * @param steady whether to use production settings, even disk latency and a single region
 */
public record RunProfile(
        long maxSyncMicros,
        long maxCallPauseMicros,
        int maxIdempotencyRecords,
        long appendBytes,
        double busyProbability,
        boolean steady,
        List<Feature> features) {

    /** The profile of the lab. */
    public static final RunProfile STEADY = new RunProfile(
            8_000,
            0,
            WorkerSettings.STANDARD.maxIdempotencyRecords(),
            WorkerSettings.STANDARD.appendBytes(),
            0,
            true,
            List.of());

    /** The TTL of idempotency keys and retry records, unless steady. */
    public static final long IDEMPOTENCY_MILLIS = 60_000;

    private static final long RETAINED_BYTES = 2_048;
    private static final long TRANSFER_BYTES = 24_000;
    private static final long APPEND_BYTES = 300;
    private static final long ONE_ENTRY_BYTES = 1;
    private static final long IN_FLIGHT_BYTES = 1_500;
    private static final long BACKLOG_BYTES = 3_000;

    /** Above the size of one entry with pages, which would otherwise cause backpressure without any fault. */
    private static final long LARGE_BACKLOG_BYTES = 100_000;

    private static final int FEW_IDEMPOTENCY_RECORDS = 30;
    private static final long SESSION_IDLE_MILLIS = 4_000;
    private static final double[] BUSY_PROBABILITIES = {0, 0.02, 0.2};
    private static final long[] MAX_CALL_PAUSES_MICROS = {40_000, 100_000, 250_000};

    public static RunProfile random(Timeline time, List<Feature> features) {
        return new RunProfile(
                time.chance(0.3) ? 15_000 : 1_500,
                MAX_CALL_PAUSES_MICROS[time.random.nextInt(MAX_CALL_PAUSES_MICROS.length)],
                time.chance(0.2) ? FEW_IDEMPOTENCY_RECORDS : WorkerSettings.STANDARD.maxIdempotencyRecords(),
                time.chance(0.3) ? ONE_ENTRY_BYTES : APPEND_BYTES,
                BUSY_PROBABILITIES[time.random.nextInt(BUSY_PROBABILITIES.length)],
                false,
                features);
    }

    /** Unless steady, uses small limits so that snapshots and backpressure are frequent. */
    WorkerSettings workerSettings(boolean hasLargeEntries) {
        WorkerSettings standard = WorkerSettings.STANDARD;
        if (steady) {
            return standard;
        }
        return new WorkerSettings(
                standard.leaseNanos(),
                standard.driftPerMille(),
                standard.stallNanos(),
                standard.resendNanos(),
                standard.commitUpdateDelayNanos(),
                RETAINED_BYTES,
                TRANSFER_BYTES,
                standard.spareBytes(),
                appendBytes,
                IN_FLIGHT_BYTES,
                standard.requestBytes(),
                hasLargeEntries ? LARGE_BACKLOG_BYTES : BACKLOG_BYTES,
                standard.maxUncommittedBytes(),
                standard.maxWaiting(),
                IDEMPOTENCY_MILLIS,
                maxIdempotencyRecords,
                SESSION_IDLE_MILLIS);
    }
}

package io.quorate.storage.store;

import java.util.HashMap;
import java.util.Map;

/**
 * Notices that the replicas of a database have shrunk enough to be worth a full compaction (ADR 72). A steady load, whose
 * writes replace what it deletes, leaves its garbage to the ordinary compactions. Thread-safe.
 */
public final class Shrinkage {
    public static final long MIN_BYTES = 32L << 20;

    /** A compaction rewrites at most this many bytes for each that it frees. */
    private static final int MAX_LIVE_PER_FREED = 2;

    /** @param peakBytes the largest size since the last compaction */
    private record Size(int keyGeneration, long bytes, long peakBytes) {}

    private final Map<Integer, Size> byPartition = new HashMap<>();
    private long liveBytes;
    private long peakBytes;

    /** Records the size of a replica. The keys of a replaced generation are reclaimed without a full compaction. */
    public synchronized void counted(int partition, int keyGeneration, long bytes) {
        Size before = byPartition.getOrDefault(partition, new Size(keyGeneration, 0, 0));
        long peak = before.keyGeneration() == keyGeneration ? Math.max(before.peakBytes(), bytes) : bytes;
        byPartition.put(partition, new Size(keyGeneration, bytes, peak));
        liveBytes += bytes - before.bytes();
        peakBytes += peak - before.peakBytes();
    }

    public synchronized boolean isWorthCompacting() {
        return peakBytes - liveBytes >= Math.max(MIN_BYTES, liveBytes / MAX_LIVE_PER_FREED);
    }

    /** Called when a full compaction starts. */
    public synchronized void reset() {
        byPartition.replaceAll((_, size) -> new Size(size.keyGeneration(), size.bytes(), size.bytes()));
        peakBytes = liveBytes;
    }
}

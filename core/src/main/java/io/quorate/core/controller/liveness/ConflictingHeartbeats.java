package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.Heartbeat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Tells a process that should not be from the late messages of one that was.
 *
 * <p>A heartbeat that cannot be right may be an old one that was delayed. A process that sends them goes on counting:
 * {@link #MIN_HEARTBEATS} in a row are taken for one, if they did not come all at once.
 */
final class ConflictingHeartbeats {
    /** So many doubtful heartbeats in a row, over at least this time, are an old copy of a disk, not late messages. */
    private static final int MIN_HEARTBEATS = 3;

    /** Heartbeats in a row must take at least this long, as a busy controller takes in late ones all at once. */
    private static final long MIN_SPAN_MILLIS = 300;

    /** The most doubtful processes that are remembered. */
    private static final int MAX_PROCESSES = 256;

    private record Process(String worker, UUID disk, long incarnation, String http, String peer) {}

    private record Run(long sequence, int length, long firstNanos) {}

    private final Map<Process, Run> runs = new LinkedHashMap<>();

    /** Counts the heartbeat and answers whether its process surely runs. */
    boolean recordAndConfirm(Heartbeat heartbeat, Now now) {
        Process process = process(heartbeat);
        Run before = runs.remove(process);
        Run run = before != null && heartbeat.sequence() > before.sequence
                ? new Run(heartbeat.sequence(), before.length + 1, before.firstNanos)
                : new Run(heartbeat.sequence(), 1, now.monotonicNanos());
        if (runs.size() >= MAX_PROCESSES) {
            runs.remove(runs.keySet().iterator().next());
        }
        runs.put(process, run);
        return run.length >= MIN_HEARTBEATS
                && now.monotonicNanos() - run.firstNanos >= MIN_SPAN_MILLIS * Now.NANOS_PER_MILLI;
    }

    /** When the process was doubted first; now if it never was. */
    long firstNanos(Heartbeat heartbeat, Now now) {
        Run run = runs.get(process(heartbeat));
        return run == null ? now.monotonicNanos() : run.firstNanos;
    }

    /** Forgets what came late from a process whose heartbeat was right. */
    void clear(Heartbeat heartbeat) {
        if (!runs.isEmpty()) {
            runs.remove(process(heartbeat));
        }
    }

    /** Whether a process that claims to be this incarnation of the disk is doubted. */
    boolean isDisputed(String worker, UUID disk, long incarnation) {
        return runs.keySet().stream()
                .anyMatch(process -> process.worker.equals(worker)
                        && process.disk.equals(disk)
                        && process.incarnation == incarnation);
    }

    private static Process process(Heartbeat heartbeat) {
        return new Process(
                heartbeat.worker(),
                heartbeat.disk(),
                heartbeat.incarnation(),
                heartbeat.address().http(),
                heartbeat.address().peer());
    }
}

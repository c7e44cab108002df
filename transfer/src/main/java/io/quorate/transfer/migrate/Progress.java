package io.quorate.transfer.migrate;

import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.redis.Servers;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What the thread that applies changes shares with those that report on it and control it. Thread-safe. */
public final class Progress {
    /** The stale keys that one round copies. */
    static final int MAX_READ_KEYS = 4_000;

    private static final long MAX_SYNCED_LAG_MILLIS = 1_000;
    private static final long TROUBLE_NANOS = 2_500_000_000L;

    /** The different failures that are announced while the migration makes no progress. */
    private static final int MAX_ANNOUNCED = 32;

    private static final long POLL_MILLIS = 200;
    private static final int POLLS_PER_REPORT = 25;

    /** What a migration is doing. */
    public enum Phase {
        RECEIVING,
        CLEARING,
        LOADING,
        PRUNING,
        COPYING,
        FOLLOWING
    }

    /**
     * @param keys those that this process has read from the current snapshots
     * @param changes the commands of the streams that this process has sent
     * @param pendingBytes what has been received but not applied
     * @param lagMillis the age of the latest state of the source that the target is known to have reached
     * @param evictedKeys those that the target has evicted; a key may count more than once
     * @param trouble why a server cannot be used, or an empty string
     */
    public record Status(
            Phase phase,
            boolean inSync,
            long keys,
            long changes,
            long pendingBytes,
            long lagMillis,
            long staleKeys,
            long evictedKeys,
            String trouble) {
        public String line() {
            String line = switch (phase) {
                case RECEIVING -> "receiving the snapshot, %,.1f MB".formatted(pendingBytes / 1e6);
                case CLEARING -> "deleting the previous copy";
                case LOADING -> "loading the snapshot, %,d keys, %,.1f MB left".formatted(keys, pendingBytes / 1e6);
                case PRUNING -> "looking for deleted keys";
                case COPYING -> "copying, %,d keys".formatted(keys);
                case FOLLOWING ->
                    inSync
                            ? "in sync, %.1f s behind, %,d changes".formatted(lagMillis / 1e3, changes)
                            : "catching up, %.1f s behind, %,.1f MB and %,d stale keys left"
                                    .formatted(lagMillis / 1e3, pendingBytes / 1e6, staleKeys);
            };
            return line
                    + (evictedKeys == 0 ? "" : ", %,d keys evicted".formatted(evictedKeys))
                    + (trouble.isEmpty() ? "" : "; waiting: " + trouble);
        }
    }

    /** A key to compare at equal offsets. The result is its {@link KeyDump#difference}. */
    record Recheck(Key key, CompletableFuture<String> result) {}

    /** A request to end as soon as the target has everything that these primaries have. */
    record Drain(Servers.Topology topology, CompletableFuture<Boolean> isDrained) {}

    /** At most one page of keys for each control connection. */
    final Queue<Recheck> rechecks = new ConcurrentLinkedQueue<>();

    final Consumer<String> notes;
    final AtomicLong keys = new AtomicLong();
    final AtomicLong changes = new AtomicLong();

    private final boolean acceptsLoss;
    private final String evictionWarning;
    private final Set<String> announced = new HashSet<>();
    private Phase phase;
    private long evictedKeys;
    private long pendingBytes;
    private long staleKeys;
    private boolean hasReached;
    private long reachedNanos = System.nanoTime();
    private String trouble = "";
    private long troubleNanos;

    /** For how long the trouble is shown. One that repeats is shown until its next occurrence is overdue. */
    private long shownNanos;

    private Optional<Drain> drain = Optional.empty();

    /** @param acceptsLoss whether the migration continues without what the target cannot keep */
    public Progress(boolean isReverse, boolean acceptsLoss, Consumer<String> notes) {
        this.acceptsLoss = acceptsLoss;
        this.notes = notes;
        phase = isReverse ? Phase.COPYING : Phase.RECEIVING;
        evictionWarning = (isReverse ? "Redis evicts keys at its maxmemory" : "Quorate evicts keys at a size limit")
                + ", so the copy will lack some. To keep all, raise that limit, and run the command again with --resync.";
    }

    /** Ends the migration at something that the target cannot keep, unless that is accepted. */
    void lost(String warning) throws CommandFailedException {
        if (!acceptsLoss) {
            throw new CommandFailedException("The migration stopped: " + warning.replaceFirst("^Warning: ", "")
                    + " The source is unaffected. Correct that and run the command again, with --resync if you have changed"
                    + " the source. To continue with this loss, add --accept-loss.");
        }
        notes.accept(warning);
    }

    void rechecked(Key key, String difference) {
        rechecks.removeIf(each -> each.key().equals(key) && each.result().complete(difference));
    }

    synchronized void request(Drain next) {
        drain = Optional.of(next);
    }

    synchronized Optional<Drain> drain() {
        return drain.filter(each -> !each.isDrained().isDone());
    }

    synchronized void update(Phase current, long bytes) {
        phase = current;
        pendingBytes = bytes;
        hasReached &= current == Phase.FOLLOWING;
    }

    synchronized void reached(long nanos, long stale) {
        hasReached = true;
        reachedNanos = nanos;
        staleKeys = stale;
        if (trouble().isEmpty()) {
            announced.clear();
        }
    }

    synchronized void evicted(long count) {
        if (evictedKeys == 0 && count > 0) {
            notes.accept(evictionWarning);
        }
        evictedKeys = count;
    }

    /** Reports a failure that is retried. A new one is also announced, because it may end between two status lines. */
    synchronized void waiting(String cause) {
        long nanos = System.nanoTime();
        boolean isRepeated = announced.contains(cause);
        if (!isRepeated && announced.size() < MAX_ANNOUNCED) {
            announced.add(cause);
            notes.accept("Retrying: " + cause + ".");
        }
        shownNanos = Math.max(TROUBLE_NANOS, isRepeated ? 2 * (nanos - troubleNanos) : 0);
        trouble = cause;
        troubleNanos = nanos;
    }

    private String trouble() {
        boolean hasEnded = hasReached && reachedNanos - troubleNanos > TROUBLE_NANOS;
        return System.nanoTime() - troubleNanos < shownNanos && !hasEnded ? trouble : "";
    }

    /** Passes on the status regularly and at each new phase, until the thread is interrupted. */
    public void watch(Consumer<Status> report) {
        Status shown = status();
        for (long polls = 1; Pause.millis(POLL_MILLIS); polls++) {
            Status now = status();
            if (polls % POLLS_PER_REPORT == 0 || now.phase() != shown.phase() || (now.inSync() && !shown.inSync())) {
                report.accept(now);
                shown = now;
            }
        }
    }

    synchronized Status status() {
        long lagMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - reachedNanos);
        boolean inSync = hasReached && lagMillis <= MAX_SYNCED_LAG_MILLIS && staleKeys <= MAX_READ_KEYS;
        return new Status(
                phase, inSync, keys.get(), changes.get(), pendingBytes, lagMillis, staleKeys, evictedKeys, trouble());
    }
}

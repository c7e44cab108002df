package io.quorate.node.wiring;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.pacing.BackgroundJob;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.platform.threads.BackgroundThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically reads the whole store at a limited rate, to detect corruption early, while other replicas are most
 * likely still intact.
 */
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    static final long BYTES_PER_SECOND = 1L << 20;
    private static final int BATCH_RECORDS = 200;
    private static final long MIN_DELAY_MILLIS = 10;
    private static final long INITIAL_DELAY_MILLIS = 60_000;
    private static final long INTERVAL_MILLIS = 3_600_000;

    private final KeyValueStore store;
    private final Consumer<CorruptionException> onCorrupted;
    private final Clock clock;
    private final Supplier<Pressure> pressure;
    private final ScheduledExecutorService executor;
    private final Deque<Integer> remaining = new ArrayDeque<>();

    /** Whether the scrub of the first remaining partition has moved on from its keys to its pages. */
    private boolean isScrubbingPages;

    private Bytes from = Bytes.EMPTY;
    private final AtomicLong bytes = new AtomicLong();
    private volatile long completedMillis;

    public Scrubber(
            String name,
            KeyValueStore store,
            Consumer<CorruptionException> onCorrupted,
            Clock clock,
            Supplier<Pressure> pressure) {
        this.pressure = pressure;
        this.store = store;
        this.onCorrupted = onCorrupted;
        this.clock = clock;
        this.executor = Executors.newSingleThreadScheduledExecutor(BackgroundThreads.named(name + "-scrub"));
    }

    public void start() {
        schedule(INITIAL_DELAY_MILLIS);
    }

    private void schedule(long delayMillis) {
        if (!executor.isShutdown()) {
            var _ = executor.schedule(() -> schedule(tryStep()), delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    /** Errors other than corruption, such as too many open files, will also surface in regular reads. */
    private long tryStep() {
        try {
            return step();
        } catch (RuntimeException e) {
            LOG.debug("Scrub failed; retrying later", e);
            return INTERVAL_MILLIS;
        }
    }

    /** Reads one batch and returns the delay before the next step, in milliseconds. */
    long step() {
        if (remaining.isEmpty()) {
            store.replicas().values().stream()
                    .filter(ReplicaMeta::present)
                    .map(ReplicaMeta::partition)
                    .forEach(remaining::addLast);
        }
        long read = remaining.isEmpty() ? 0 : read(remaining.getFirst());
        bytes.addAndGet(read);
        if (remaining.isEmpty()) {
            completedMillis = clock.now().wallMillis();
            return INTERVAL_MILLIS;
        }
        return Math.max(
                MIN_DELAY_MILLIS,
                read * 1_000 / BackgroundJob.SCRUBBING.bytesPerSecond(pressure.get(), BYTES_PER_SECOND));
    }

    private long read(int partition) {
        List<KeyedRecord> records = List.of();
        try {
            records = isScrubbingPages
                    ? store.pagesFrom(partition, from, BATCH_RECORDS)
                    : store.recordsFrom(partition, from, BATCH_RECORDS);
        } catch (CorruptionException corruption) {
            onCorrupted.accept(corruption);
            isScrubbingPages = true;
        }
        if (records.isEmpty()) {
            if (isScrubbingPages) {
                remaining.removeFirst();
            }
            isScrubbingPages = !isScrubbingPages;
            from = Bytes.EMPTY;
            return 0;
        }
        from = records.getLast().key().successor();
        return records.stream()
                .mapToLong(each ->
                        each.key().length() + each.record().value().bytes().length())
                .sum();
    }

    /** Bytes scrubbed since startup. */
    public long bytes() {
        return bytes.get();
    }

    /** The wall-clock time at which the last scrub completed, or 0. */
    public long completedMillis() {
        return completedMillis;
    }

    public void close() {
        executor.shutdown();
    }
}

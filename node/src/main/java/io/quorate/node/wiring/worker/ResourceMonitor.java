package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.pacing.PressureGauge;
import io.quorate.core.replica.resource.DiskReserve;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.worker.ReplicaTotals;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.platform.threads.ForegroundThread;
import io.quorate.storage.log.SegmentInfo;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically checks a worker's clock, memory, log size and free disk space, triggers checkpoints, and publishes the {@link Pressure}. */
final class ResourceMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceMonitor.class);
    private static final long CHECK_MILLIS = 1_000;
    private static final long POLL_MILLIS = 20;
    private static final long MEMORY_SHARE_BEFORE_FLUSH = 4;

    /** A larger memtable would take longer to flush, and to replay after a crash. */
    private static final long MAX_BYTES_BEFORE_FLUSH = 32L << 20;

    private static final long CHECKS_PER_FLUSH = 4;
    private static final int MAX_CHECKS_PER_COUNT = 10;

    /** Under a moderate load, each checkpoint uses the spare memory again within this time. */
    private static final long UNUSED_MEMORY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Queues remove collections all the time, so that causes a checkpoint only if there was none for this long. */
    private static final long DROP_FLUSH_NANOS = 10_000_000_000L;

    /** The same while writes continue. Each checkpoint brings the next compaction closer, however little it flushes. */
    private static final long BUSY_DROP_FLUSH_NANOS = 120_000_000_000L;

    /** Reclaiming outlasts the shortage, because the first deletions of many may already end that. */
    private static final int RECLAIM_CHECKS = 60;

    /** A checkpoint cannot always truncate the log to fewer segments. */
    private static final int MIN_SEGMENTS = 2;

    /** A requested compaction follows a checkpoint, so that it covers the deletions in memory. */
    private enum Compaction {
        NONE,
        REQUESTED,
        FLUSHING
    }

    private final Vertx vertx;
    private final WorkerLoop loop;
    private final WorkerDisk disk;
    private final StoreExecutor store;
    private final WorkerOptions options;
    private final WorkerHealth health;
    private final SteadyClock clock = new SteadyClock();
    private final PressureGauge gauge = new PressureGauge();
    private final DiskReserve reserve;
    private long timer = -1;
    private ReplicaTotals totals = ReplicaTotals.NONE;
    private long countedEffects = -1;
    private int checksSinceCount;
    private long writtenBytes;
    private long sampledBytes;
    private boolean isWritten;
    private long freeBytes;
    private int reclaimChecksLeft;
    private Compaction compaction = Compaction.NONE;
    private long checkpointNanos = System.nanoTime();
    private long discardNanos = System.nanoTime();
    private volatile WorkerStats.Sample stats = WorkerStats.Sample.NONE;

    ResourceMonitor(
            Vertx vertx,
            WorkerLoop loop,
            WorkerDisk disk,
            StoreExecutor store,
            WorkerOptions options,
            WorkerHealth health) {
        this.vertx = vertx;
        this.loop = loop;
        this.disk = disk;
        this.store = store;
        this.options = options;
        this.health = health;
        this.reserve = new DiskReserve(options.config().diskReserveBytes());
    }

    /** @param afterCheck runs after each periodic check */
    void start(Runnable afterCheck) {
        timer = vertx.setTimer(1, _ -> {
            loop.runEssential(this::check);
            long delayMillis = AlignedTicks.untilNextMillis(loop.now().monotonicNanos(), CHECK_MILLIS);
            timer = vertx.setPeriodic(delayMillis, CHECK_MILLIS, _ -> {
                loop.runEssential(this::check);
                afterCheck.run();
            });
        });
    }

    private void check() {
        checkClock();
        checkDisk();
        count();
        checkPressure();
        checkSizes();
        checkSnapshots();
        stats = currentStats();
    }

    private void checkSnapshots() {
        if (totals.abortedSnapshots() > stats.totals().abortedSnapshots()) {
            LOG.warn(
                    "Worker {} starts a snapshot again, because the writes during it did not fit into memory. If this"
                            + " repeats, reduce the writes or enlarge the heap; see docs/operations.md#large-replicas.",
                    disk.identity().worker());
        }
    }

    /** Called after every event loop iteration, because memory can fill up long before the next periodic check. */
    void checkGrowth() {
        long grown = loop.core.writtenBytes() - writtenBytes;
        boolean isFilling = grown > flushBytes() / CHECKS_PER_FLUSH
                || loop.core.backpressure().memoryIsReduced();
        if (store.takeAwaited() || isFilling) {
            publish(gauge.awaited());
        }
        if (isFilling) {
            count();
            checkSizes();
        }
    }

    private void checkPressure() {
        long grown = writtenBytes + store.transferredBytes() - sampledBytes;
        sampledBytes += grown;
        isWritten = grown > 0;
        boolean needsSpace = reclaimChecksLeft > 0 || health.draining || logBytes() >= checkpointLogBytes() / 2 * 3;
        publish(gauge.sample(new PressureGauge.Sample(
                grown, flushBytes(), totals.backlogPercent(), needsSpace, ForegroundThread.isAnyStarved())));
    }

    private void publish(Pressure pressure) {
        store.pace(pressure);
        loop.core.pressure(pressure);
    }

    private void checkClock() {
        long step = clock.read(loop.now());
        if (step != 0) {
            LOG.warn(
                    "The clock of worker {} was stepped {}. TTLs keep counting down; absolute times follow the new"
                            + " clock.",
                    disk.identity().worker(),
                    SteadyClock.describe(step));
        }
    }

    private void checkDisk() {
        freeBytes = disk.log.freeBytes();
        DiskSpace space = reserve.update(freeBytes);
        boolean low = space != DiskSpace.SUFFICIENT;
        if (low != health.diskLow) {
            logDiskState(low);
        }
        health.diskLow = low;
        reclaimChecksLeft = low ? RECLAIM_CHECKS : Math.max(0, reclaimChecksLeft - 1);
        disk.store.diskSpace(freeBytes, reclaimChecksLeft > 0);
        disk.log.retainSpares(reclaimChecksLeft > 0 || disk.store.isCompacting() ? 0 : checkpointLogBytes());
        boolean full = !disk.log.hasCapacity() || logBytes() > options.config().logMaxBytes();
        loop.input(core -> {
            core.backpressure().disk(space, full);
            core.backpressure().compactionBacklog(disk.store.compactionBacklog());
        });
    }

    private void logDiskState(boolean low) {
        String worker = disk.identity().worker();
        long freeMebibytes = freeBytes >> 20;
        if (low) {
            LOG.warn(
                    "Worker {} has {} MiB of free disk space, below DISK_RESERVE. Rejecting writes that"
                            + " add data; leadership will move to workers with more space.",
                    worker,
                    freeMebibytes);
        } else {
            LOG.info("Worker {} has enough free disk space again: {} MiB", worker, freeMebibytes);
        }
    }

    private long logBytes() {
        return disk.log.segments().stream().mapToLong(SegmentInfo::sizeBytes).sum();
    }

    /** Measures the replicas, but rarely when idle: with thousands of partitions this would dominate idle CPU use. */
    private void count() {
        long effects = loop.effects();
        if (effects != countedEffects || ++checksSinceCount >= MAX_CHECKS_PER_COUNT) {
            countedEffects = effects;
            checksSinceCount = 0;
            totals = loop.core.memory.limit(options.memory().tableBytes());
            loop.core.memory.evict(totals.tableBytes() - options.memory().cacheBytes());
            loop.core.memory.forEachLed(disk.store::expectReads);
            writtenBytes = loop.core.writtenBytes();
            if (System.nanoTime() - discardNanos > UNUSED_MEMORY_NANOS) {
                discardNanos = System.nanoTime();
                loop.core.memory.discardUnused();
            }
        }
    }

    /** An input while a checkpoint runs would cause another iteration and check, and so a busy loop. */
    private void checkSizes() {
        if (!loop.core.checkpoint.canStart()) {
            return;
        }
        if (compaction == Compaction.FLUSHING) {
            disk.store.compact();
        }
        compaction = compaction == Compaction.REQUESTED ? Compaction.FLUSHING : Compaction.NONE;
        if (compaction == Compaction.FLUSHING
                || shouldFlush(totals.unflushedBytes())
                || logBytes() > checkpointLogBytes()) {
            checkpointNanos = System.nanoTime();
            loop.input(core -> core.checkpoint(loop.now()));
        }
    }

    /** Deletions free space only in the store, so any unflushed data is flushed while space is being reclaimed. */
    private boolean shouldFlush(long newBytes) {
        boolean reclaims = reclaimChecksLeft > 0;
        long threshold = reclaims ? 0 : flushBytes();
        boolean freesSpace =
                totals.awaitsDrop() || (reclaims && disk.log.segments().size() > MIN_SEGMENTS);
        long dropNanos = isWritten && !reclaims ? BUSY_DROP_FLUSH_NANOS : DROP_FLUSH_NANOS;
        return newBytes > threshold
                || totals.awaitsClearing()
                || (freesSpace && System.nanoTime() - checkpointNanos > dropNanos);
    }

    private long checkpointLogBytes() {
        return options.config().logMaxBytes() / 2;
    }

    private long flushBytes() {
        return Math.min(MAX_BYTES_BEFORE_FLUSH, options.memory().tableBytes() / MEMORY_SHARE_BEFORE_FLUSH);
    }

    /** Starts to free the space of deleted data. */
    void compact() {
        compaction = Compaction.REQUESTED;
    }

    boolean isCompacting() {
        return compaction != Compaction.NONE || disk.store.isCompacting();
    }

    /** The statistics from the last check. Thread-safe. */
    WorkerStats.Sample stats() {
        return stats;
    }

    private WorkerStats.Sample currentStats() {
        return new WorkerStats.Sample(
                totals,
                logBytes(),
                freeBytes,
                health.diskLow,
                loop.core.map().version(),
                clock.steppedMillis(),
                disk.log.stats(),
                loop.core.transactions(loop.now()),
                disk.search.usage(),
                loop.core.indexLag(loop.now()));
    }

    /** Blocks until this worker leads no partitions, unless it is the only worker. Call off the event loop. */
    void awaitNoLeadership(long limitNanos) {
        await(
                () -> loop.core.map().processes() < 2
                        || loop.core.roles().stream().noneMatch(role -> role == PartitionReport.Role.LEADER),
                limitNanos);
    }

    /** Starts a checkpoint and blocks until it is durable. Call off the event loop. */
    void awaitFlushed(long limitNanos) {
        loop.post(core -> {
            publish(gauge.awaited());
            core.checkpoint(loop.now());
        });
        await(() -> !loop.core.checkpoint.isRunning(), limitNanos);
    }

    private void await(BooleanSupplier condition, long limitNanos) {
        CountDownLatch reached = new CountDownLatch(1);
        loop.post(_ -> poll(condition, reached, limitNanos / POLL_MILLIS / 1_000_000));
        try {
            var _ = reached.await(limitNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll(BooleanSupplier condition, CountDownLatch reached, long left) {
        if (condition.getAsBoolean() || left <= 0) {
            reached.countDown();
        } else {
            vertx.setTimer(POLL_MILLIS, _ -> poll(condition, reached, left - 1));
        }
    }

    void stop() {
        vertx.cancelTimer(timer);
    }
}

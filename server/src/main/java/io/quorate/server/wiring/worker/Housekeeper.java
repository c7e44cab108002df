package io.quorate.server.wiring.worker;

import io.quorate.core.cluster.Beat;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.worker.Holdings;
import io.quorate.server.log.SegmentInfo;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a worker looks at once in a while: the clock, memory, log and disk sizes, and whether the map changed. */
final class Housekeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeper.class);
    private static final long CHECK_MILLIS = 1_000;
    private static final long POLL_MILLIS = 20;
    private static final long MEMORY_SHARE_BEFORE_FLUSH = 4;
    private static final long MEMORY_SHARE_BETWEEN_LOOKS = 16;
    private static final int MOST_LOOKS_PER_COUNT = 10;

    private final Vertx vertx;
    private final WorkerLoop loop;
    private final WorkerDisk disk;
    private final WorkerOptions options;
    private final WorkerCondition condition;
    private final SteadyClock clock = new SteadyClock();
    private long timer = -1;
    private Holdings holdings = Holdings.NONE;
    private long countedEffects = -1;
    private int looksSinceCount;
    private long writtenBytes;
    private long freeBytes;
    private volatile WorkerFigures figures = WorkerFigures.NONE;

    Housekeeper(Vertx vertx, WorkerLoop loop, WorkerDisk disk, WorkerOptions options, WorkerCondition condition) {
        this.vertx = vertx;
        this.loop = loop;
        this.disk = disk;
        this.options = options;
        this.condition = condition;
    }

    void begin(Consumer<ClusterMap> mapChanged) {
        timer = vertx.setTimer(1, _ -> {
            look();
            long delayMillis = Beat.untilNextMillis(loop.now().monotonicNanos(), CHECK_MILLIS);
            timer = vertx.setPeriodic(delayMillis, CHECK_MILLIS, _ -> look());
        });
        loop.whenMapChanges(mapChanged);
    }

    private void look() {
        checkClock();
        checkDisk();
        count();
        checkSizes();
        figures = figuresOfNow();
    }

    /** Memory can fill up long before the next look: told after every turn, it looks when much was written meanwhile. */
    void noticeGrowth() {
        long grown = loop.core().writtenBytes() - writtenBytes;
        if (grown > options.memory().tableBytes() / MEMORY_SHARE_BETWEEN_LOOKS
                || loop.core().memoryIsShort()) {
            count();
            checkSizes();
        }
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
        freeBytes = disk.log().freeBytes();
        // What is on its way while leaderships change could take the last of it again.
        long reserve = condition.diskLow() ? options.diskReserveBytes() / 8 * 9 : options.diskReserveBytes();
        boolean low = freeBytes >= 0 && freeBytes < reserve;
        if (low != condition.diskLow()) {
            say(low);
        }
        condition.noteDisk(low);
        boolean full = !disk.log().hasRoom() || logBytes() > options.logMaxBytes();
        loop.input(core -> core.disk(low, full));
    }

    private void say(boolean low) {
        String worker = disk.identity().worker();
        long freeMebibytes = freeBytes >> 20;
        if (low) {
            LOG.warn(
                    "The disk of {} has {} MiB left, less than DISK_RESERVE: it refuses new values, and others with"
                            + " more room are to lead",
                    worker,
                    freeMebibytes);
        } else {
            LOG.info("The disk of {} has room again: {} MiB", worker, freeMebibytes);
        }
    }

    private long logBytes() {
        return disk.log().segments().stream().mapToLong(SegmentInfo::sizeBytes).sum();
    }

    /**
     * Counts what the replicas hold, but rarely while nothing happens: with thousands of partitions that walk would be
     * most of a quiet worker's work.
     */
    private void count() {
        long effects = loop.effects();
        if (effects != countedEffects || ++looksSinceCount >= MOST_LOOKS_PER_COUNT) {
            countedEffects = effects;
            looksSinceCount = 0;
            holdings = loop.core().limitMemory(options.memory().tableBytes());
            writtenBytes = loop.core().writtenBytes();
        }
    }

    private void checkSizes() {
        if (isWorthAFlush(holdings.unflushedBytes()) || logBytes() > options.logMaxBytes() / 2) {
            loop.input(core -> core.checkpoint(loop.now()));
        }
    }

    /** Deletions free space only in the store, so that with a full disk nothing waits for more. */
    private boolean isWorthAFlush(long newBytes) {
        long least = condition.diskLow() ? 0 : options.memory().tableBytes() / MEMORY_SHARE_BEFORE_FLUSH;
        return newBytes > least || holdings.awaitsClearing();
    }

    /** The figures of the last look; from any thread. */
    WorkerFigures figures() {
        return figures;
    }

    private WorkerFigures figuresOfNow() {
        return new WorkerFigures(
                holdings.replicas(),
                holdings.led(),
                holdings.tableBytes(),
                holdings.remembered(),
                logBytes(),
                freeBytes,
                condition.diskLow(),
                loop.core().map().version(),
                clock.steppedMillis(),
                disk.log().stats(),
                0,
                0,
                0,
                StoreFigures.NONE);
    }

    /** Waits, off the event loop, until this worker leads nothing; the only worker of a cluster does not wait. */
    void awaitNoLeadership(long limitNanos) {
        await(
                () -> loop.core().map().workers().size() < 2
                        || loop.core().roles().stream().noneMatch(role -> role == PartitionReport.Role.LEADER),
                limitNanos);
    }

    /** Flushes everything into the store and waits, off the event loop, until that is durable. */
    void awaitFlushed(long limitNanos) {
        loop.act(core -> core.checkpoint(loop.now()));
        await(() -> !loop.core().checkpointRuns(), limitNanos);
    }

    private void await(BooleanSupplier condition, long limitNanos) {
        CountDownLatch reached = new CountDownLatch(1);
        loop.act(_ -> poll(condition, reached, limitNanos / POLL_MILLIS / 1_000_000));
        try {
            boolean inTime = reached.await(limitNanos, TimeUnit.NANOSECONDS);
            if (!inTime) {
                return;
            }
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

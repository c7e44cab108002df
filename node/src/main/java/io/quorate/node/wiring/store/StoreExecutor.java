package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.WorkerCore;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.Scrubber;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.platform.threads.ForegroundThread;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a worker's store operations off the event loop and posts the results to the core. One thread performs writes,
 * snapshots and expiry searches in the order of a {@link StoreQueue}; two serve point reads, one serves scans, and one
 * scrubs.
 */
public final class StoreExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(StoreExecutor.class);
    private static final int READERS = 2;
    private static final int CHUNK_BYTES = 512 << 10;
    private static final long CLOSE_SECONDS = 10;
    private static final ThreadLocal<ForegroundThread> SCHEDULING = ThreadLocal.withInitial(ForegroundThread::new);

    /** Posts inputs to the core on its event loop. */
    public interface Core {
        void post(Consumer<WorkerCore> input);

        void failed(Throwable cause);
    }

    private static final class OpenSource {
        private final SnapshotSource source;
        private Optional<Bytes> next;

        OpenSource(SnapshotSource source) {
            this.source = source;
            this.next = source.next(CHUNK_BYTES);
        }

        Bytes take() {
            Bytes chunk = next.orElse(Bytes.EMPTY);
            next = source.next(CHUNK_BYTES);
            return chunk;
        }
    }

    public final SnapshotReader snapshots;
    public final LongTaskRunner tasks;
    private final KeyValueStore store;
    private final Core core;
    private final Clock clock;
    private final ExecutorService writer;
    private final StoreQueue writerQueue = new StoreQueue();
    private final ExecutorService readers;
    private final ExecutorService scanner;
    private final Map<Long, OpenSource> sources = new HashMap<>();
    private final Map<Integer, SnapshotSink> sinks = new ConcurrentHashMap<>();
    private final Set<Integer> corrupted = ConcurrentHashMap.newKeySet();
    private final Scrubber scrubber;
    private volatile Pressure pressure = Pressure.HEAVY;
    private long transferredBytes;
    private boolean isWorkAwaited;

    public StoreExecutor(String name, KeyValueStore store, Core core, Clock clock, long scriptSteps) {
        this.tasks = new LongTaskRunner(name, store, core, scriptSteps);
        this.store = store;
        this.core = core;
        this.snapshots = new SnapshotReader(core);
        this.clock = clock;
        this.writer = Executors.newSingleThreadExecutor(BackgroundThreads.withFullShare(name + "-store"));
        this.scanner = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name(name + "-scan").factory());
        this.scrubber = new Scrubber(name, store, this::corrupted, clock, this::pressure);
        this.readers = Executors.newFixedThreadPool(
                READERS, Thread.ofPlatform().daemon().name(name + "-read-", 0).factory());
        scrubber.start();
    }

    public void load(Effect.Load load) {
        run(readers, () -> {
            SCHEDULING.get().adapt();
            try {
                var record = store.read(load.partition(), load.space(), load.key());
                core.post(running -> running.loaded(load.partition(), load.readId(), record, clock.now()));
            } catch (CorruptionException corruption) {
                readFailed(load.partition(), load.readId(), corruption);
            }
        });
    }

    public void scan(Effect.Scan scan) {
        run(scanner, () -> {
            try {
                var page = scan.memory()
                        .page(
                                scan.request(),
                                (prefix, from, limit) -> store.scan(scan.partition(), prefix, from, limit));
                core.post(running -> running.scanned(scan.partition(), scan.readId(), page, clock.now()));
            } catch (CorruptionException corruption) {
                readFailed(scan.partition(), scan.readId(), corruption);
            }
        });
    }

    /** @param level the cluster's feature level, which decides how sizes are counted */
    public void count(Effect.Count count, int level) {
        store.featureLevel(level);
        run(scanner, () -> {
            var counts = store.counts(
                    count.partition(),
                    count.unflushed().cleared(),
                    count.unflushed().changes());
            core.post(running -> running.counted(count.partition(), count.readId(), counts, clock.now()));
        });
    }

    /** Tells the core which replicas have search indexes. Their files may be missing, as after a restore. */
    public void findIndexes(List<Integer> partitions) {
        for (int partition : partitions) {
            run(scanner, () -> {
                if (StoredCatalogs.mayExist(store, partition)) {
                    core.post(running -> running.indexesFound(partition, clock.now()));
                }
            });
        }
    }

    private void readFailed(int partition, long load, CorruptionException corruption) {
        corrupted(corruption);
        core.post(running -> running.loadFailed(partition, load, clock.now()));
    }

    /** Marks one replica as corrupted and notifies the core. */
    public void corrupted(CorruptionException corruption) {
        int partition = corruption.partition();
        if (corrupted.add(partition)) {
            LOG.error(
                    "The replica of partition {} is corrupted and will be rebuilt from its leader: {}",
                    partition,
                    corruption.getMessage());
            afterQueuedWork(this::maintain);
        }
        core.post(running -> running.corrupted(partition, clock.now()));
    }

    /** Runs the action on a reader thread. */
    public void read(Consumer<KeyValueStore> reading) {
        run(readers, () -> reading.accept(store));
    }

    public void sync(Effect.SyncStore sync) {
        afterQueuedWork(() -> {
            store.sync();
            core.post(running -> running.storeSynced(sync.checkpoint(), clock.now()));
            maintain();
        });
    }

    public void work(Effect.StoreWork work, int level) {
        store.featureLevel(level);
        boolean isAwaited = !(work instanceof Effect.Flush || work instanceof Effect.FindExpired);
        if (work instanceof Effect.ReadChunk || (work instanceof Effect.StageChunk stage && stage.sequence() > 0)) {
            transferredBytes += CHUNK_BYTES;
        } else if (!(work instanceof Effect.OpenBackupSnapshot)) {
            // A full backup opens a snapshot of each partition, and must not slow itself down with the pressure.
            isWorkAwaited |= isAwaited;
        }
        writerQueue.add(work.partition(), isAwaited, () -> execute(work));
        run(writer, () -> writerQueue.take().run());
    }

    /** Whether a client or a peer has begun to wait for the writer since the last call. The writer may be pausing. */
    public boolean takeAwaited() {
        boolean taken = isWorkAwaited;
        isWorkAwaited = false;
        return taken;
    }

    /** The total of the snapshots' chunks. They count as writes, so a repair ends the pacing, and a slow move does not. */
    public long transferredBytes() {
        return transferredBytes;
    }

    public void pace(Pressure current) {
        pressure = current;
        store.pace(current);
    }

    /** Thread-safe. */
    public Pressure pressure() {
        return pressure;
    }

    private void afterQueuedWork(Runnable work) {
        writerQueue.add(work);
        run(writer, () -> writerQueue.take().run());
    }

    private void execute(Effect.StoreWork work) {
        int partition = work.partition();
        switch (work) {
            case Effect.Flush flush -> {
                store.write(flush.meta(), flush.table().cleared(), flush.table().sorted());
                if (!flush.meta().present()) {
                    corrupted.remove(partition);
                }
                core.post(running -> running.flushed(partition, flush.table(), clock.now()));
                measure(partition);
            }
            case Effect.OpenSnapshot open -> {
                sources.put(open.transfer(), new OpenSource(store.openSnapshot(partition)));
                readChunk(partition, open.transfer());
            }
            case Effect.OpenBackupSnapshot open -> snapshots.deliver(open, store.openSnapshot(partition));
            case Effect.ReadChunk read -> readChunk(partition, read.transfer());
            case Effect.CloseSnapshot close -> {
                OpenSource closed = sources.remove(close.transfer());
                if (closed != null) {
                    closed.source.close();
                }
            }
            case Effect.StageChunk stage -> stage(stage);
            case Effect.InstallSnapshot install -> {
                SnapshotSink sink = sinks.remove(partition);
                if (sink != null) {
                    sink.install(install.meta());
                    repaired(partition);
                    maintain();
                    core.post(running -> running.snapshotInstalled(partition, install.transfer(), clock.now()));
                    measure(partition);
                }
            }
            case Effect.RunTask run -> tasks.start(partition, run.task(), this::corrupted);
            case Effect.ReleaseTask release -> {
                tasks.release(release.task());
                maintain();
            }
            case Effect.AbandonSnapshot _ -> abandon(partition);
            case Effect.FindExpired find -> {
                Expiries expiries = store.expired(partition, find.fromMillis(), find.logTimeMillis(), find.limit());
                core.post(running -> running.expired(partition, find.logTimeMillis(), expiries, clock.now()));
            }
            case Effect.Digest digest -> {
                long value = store.digest(partition);
                core.post(running ->
                        running.digested(partition, digest.comparison(), digest.index(), value, clock.now()));
            }
        }
    }

    private void measure(int partition) {
        long sizeBytes = store.sizeBytes(partition);
        core.post(running -> {
            running.measured(partition, sizeBytes);
            store.featureLevel(running.level());
        });
    }

    private void readChunk(int partition, long transfer) {
        OpenSource open = sources.get(transfer);
        if (open != null) {
            Bytes chunk = open.take();
            boolean last = open.next.isEmpty();
            long estimate = open.source.estimatedBytes();
            core.post(running -> running.chunkRead(partition, transfer, chunk, last, estimate, clock.now()));
        }
    }

    /** Takes the snapshot that the next {@link Effect.InstallSnapshot} of the partition installs. */
    public void staged(int partition, SnapshotSink sink) {
        sinks.put(partition, sink);
    }

    private void stage(Effect.StageChunk stage) {
        if (stage.sequence() == 0) {
            abandon(stage.partition());
            sinks.put(stage.partition(), store.stageSnapshot(stage.partition()));
        }
        SnapshotSink sink = sinks.get(stage.partition());
        if (sink != null) {
            if (!stage.chunk().isEmpty()) {
                sink.add(stage.chunk());
            }
            core.post(
                    running -> running.chunkStaged(stage.partition(), stage.transfer(), stage.sequence(), clock.now()));
        }
    }

    /** Runs one step of store maintenance. The next step queues behind other work. */
    private void maintain() {
        boolean more;
        try {
            more = sources.isEmpty() && sinks.isEmpty() && snapshots.isEmpty() && tasks.isIdle() && store.maintain();
        } catch (CorruptionException found) {
            corrupted(found);
            more = true;
        }
        if (more) {
            afterQueuedWork(this::maintain);
        }
    }

    private void repaired(int partition) {
        if (corrupted.remove(partition)) {
            LOG.info("The corrupted replica of partition {} was rebuilt from its leader", partition);
        }
    }

    private void abandon(int partition) {
        SnapshotSink sink = sinks.remove(partition);
        if (sink != null) {
            sink.abandon();
        }
    }

    private void run(ExecutorService executor, Runnable work) {
        try {
            executor.execute(() -> {
                try {
                    work.run();
                } catch (CorruptionException corruption) {
                    corrupted(corruption);
                } catch (RuntimeException | Error e) {
                    core.failed(e);
                }
            });
        } catch (RejectedExecutionException closing) {
            // The worker is shutting down; unflushed writes are still in the log.
            return;
        }
    }

    /** Thread-safe. */
    public StoreStats stats() {
        return new StoreStats(corrupted.size(), scrubber.bytes(), scrubber.completedMillis(), store.cacheUsage());
    }

    /** Waits with a timeout for queued work to finish. */
    public void close() throws InterruptedException {
        scrubber.close();
        readers.shutdown();
        scanner.shutdown();
        writer.shutdown();
        readers.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        scanner.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        writer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        tasks.close();
        sources.values().forEach(open -> open.source.close());
    }
}

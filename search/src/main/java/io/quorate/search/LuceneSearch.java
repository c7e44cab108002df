package io.quorate.search;

import io.quorate.core.port.SearchEngine;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The search engine of a worker. Each partition with indexes has a directory, and each index one within that. Until there is
 * an index, it loads nothing of Lucene and has no thread. Thread-safe.
 */
public final class LuceneSearch implements SearchEngine {
    /** After a crash, an index lacks the changes of this long, which its repair adds. */
    private static final long COMMIT_SECONDS = 30;

    private static final long IDLE_SECONDS = 60;

    /** One index for each such part of {@link Settings#spareBytes} may keep its small segments in memory. */
    private static final long BYTES_PER_CACHE = 8 << 20;

    /**
     * @param maxKeyBytes the memory for one key that is indexed or returned
     * @param spareBytes the memory for one graph that is built, and as much for all cursors
     * @param reserveBytes the disk space that merges leave free
     */
    public record Settings(long maxKeyBytes, long spareBytes, long reserveBytes) {}

    /**
     * The indexes of a worker, as of their last updates.
     *
     * @param building those that are being built or repaired
     * @param failed those that cannot be, for now
     */
    public record Usage(int indexes, int building, int failed, long documents, long sizeBytes) {
        public static final Usage NONE = new Usage(0, 0, 0, 0, 0);

        static Usage of(DerivedIndex.State state) {
            boolean hasFailed = state.problem().isPresent();
            return new Usage(
                    1,
                    state.isComplete() || hasFailed ? 0 : 1,
                    hasFailed ? 1 : 0,
                    state.documents(),
                    state.sizeBytes());
        }

        Usage plus(Usage other) {
            return new Usage(
                    indexes + other.indexes,
                    building + other.building,
                    failed + other.failed,
                    documents + other.documents,
                    sizeBytes + other.sizeBytes);
        }
    }

    private final Path directory;
    private final Settings settings;
    private final Cursors cursors;
    private final Semaphore caches;
    private final Map<Integer, PartitionIndexes> partitions = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor maintenance;
    private final AtomicBoolean isMaintained = new AtomicBoolean();

    public LuceneSearch(Path directory, Settings settings, ThreadFactory threads) {
        this.directory = directory;
        this.settings = settings;
        this.cursors = new Cursors(settings.spareBytes());
        this.caches = new Semaphore(Math.clamp(settings.spareBytes() / BYTES_PER_CACHE, 1, Integer.MAX_VALUE));
        this.maintenance = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
        maintenance.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        maintenance.allowCoreThreadTimeOut(true);
    }

    private PartitionIndexes of(int partition) {
        return partitions.computeIfAbsent(
                partition,
                _ -> new PartitionIndexes(directory.resolve(Integer.toString(partition)), settings, cursors, caches));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public View update(int partition, Snapshot snapshot, Changes changes) {
        View view = of(partition).update(snapshot, changes, maintenance);
        if (!view.covered().isEmpty() && isMaintained.compareAndSet(false, true)) {
            maintenance.scheduleWithFixedDelay(this::maintain, COMMIT_SECONDS, COMMIT_SECONDS, TimeUnit.SECONDS);
        }
        return view;
    }

    private void maintain() {
        cursors.expire();
        partitions.values().forEach(PartitionIndexes::commit);
    }

    @Override
    public void drop(int partition) {
        PartitionIndexes dropped = partitions.get(partition);
        if (dropped != null) {
            dropped.drop();
            maintenance.execute(dropped::deleteIfDropped);
        }
    }

    public Usage usage() {
        return partitions.values().stream().map(PartitionIndexes::usage).reduce(Usage.NONE, Usage::plus);
    }

    /** Waits for a running update, and commits the indexes. */
    public void close() {
        maintenance.shutdown();
        partitions.values().forEach(PartitionIndexes::close);
    }
}

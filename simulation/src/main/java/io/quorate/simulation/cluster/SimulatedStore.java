package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.evaluation.LongEvaluation;
import io.quorate.core.replica.index.IndexUpdate;
import io.quorate.core.replica.table.ScannedPage;
import io.quorate.simulation.machine.SimulatedDisk;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Executes a worker's store operations sequentially. Loads and scans run concurrently with them. */
final class SimulatedStore {
    private static final int CHUNKS = 3;
    private static final int SCAN_BATCH = 2;
    private static final double SLOW_LOADS = 0.05;
    private static final long MAX_SLOW_LOAD_NANOS = 50_000_000;
    private static final double SLOW_TASKS = 0.3;
    private static final long MAX_SLOW_TASK_NANOS = 150_000_000;

    /** Long enough for a crash between the steps of {@link InjectedBug#SNAPSHOT_NOT_ATOMIC}. */
    private static final long SECOND_STEP_NANOS = 500_000_000;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final Map<String, List<Map<StateKey, Record>>> open = new TreeMap<>();
    private final Map<Integer, Map<StateKey, Record>> staged = new TreeMap<>();

    /** The snapshots of the tasks that run more than once. */
    final IdentityHashMap<LongTask, SimulatedDisk> views = new IdentityHashMap<>();

    private long busyUntilNanos;

    SimulatedStore(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
        this.time = cluster.time;
    }

    void start() {
        busyUntilNanos = 0;
    }

    void stop() {
        open.clear();
        staged.clear();
        views.clear();
    }

    void load(Effect.Load load) {
        // A Redis request loads many keys, and writes should be able to commit between the first and the last.
        long maxNanos = cluster.hasRedisClients() && time.chance(SLOW_LOADS) ? MAX_SLOW_LOAD_NANOS : 400_000;
        worker.whileAlive(time.random.nextLong(20_000, maxNanos), () -> {
            boolean readable = worker.disk().isReadable(load.partition(), load.space(), load.key());
            if (!readable && !cluster.hasBug(InjectedBug.DAMAGED_IS_ABSENT)) {
                worker.submit(core -> core.loadFailed(load.partition(), load.readId(), worker.now()));
                return;
            }
            Optional<Record> found =
                    readable ? worker.disk().read(load.partition(), load.space(), load.key()) : Optional.empty();
            worker.submit(core -> core.loaded(load.partition(), load.readId(), found, worker.now()));
        });
    }

    void scan(Effect.Scan scan) {
        worker.whileAlive(time.random.nextLong(20_000, 900_000), () -> {
            if (isCorrupted(scan.partition())) {
                worker.submit(core -> core.loadFailed(scan.partition(), scan.readId(), worker.now()));
                return;
            }
            ScannedPage page = scan.memory()
                    .page(
                            scan.request(),
                            (prefix, from, limit) -> RecordChunk.of(
                                    prefix,
                                    worker.disk().recordsFrom(scan.partition(), from, Math.min(limit, SCAN_BATCH))));
            worker.submit(core -> core.scanned(scan.partition(), scan.readId(), page, worker.now()));
        });
    }

    void count(Effect.Count count) {
        int level = worker.core().orElseThrow().level();
        worker.whileAlive(time.random.nextLong(20_000, 900_000), () -> {
            Optional<List<KeyCounts>> counts = isCorrupted(count.partition())
                    ? Optional.empty()
                    : Optional.of(worker.disk().counts(count.partition(), count.unflushed(), level));
            worker.submit(core -> core.counted(count.partition(), count.readId(), counts, worker.now()));
        });
    }

    void submit(Effect.StoreWork work) {
        enqueue(() -> execute(work));
    }

    void sync(Effect.SyncStore sync) {
        enqueue(() -> {
            worker.disk().sync();
            worker.submit(core -> core.storeSynced(sync.checkpoint(), worker.now()));
        });
    }

    private void enqueue(Runnable work) {
        long start = Math.max(busyUntilNanos, time.nanos());
        busyUntilNanos = start + time.random.nextLong(20_000, Math.max(800_000, worker.maxSyncMicros() * 500));
        worker.whileAlive(busyUntilNanos - time.nanos(), work);
    }

    private boolean isCorrupted(int partition) {
        return worker.disk().corrupted().contains(partition) && !cluster.hasBug(InjectedBug.DAMAGED_IS_ABSENT);
    }

    private static boolean readsAll(Effect.StoreWork work) {
        return work instanceof Effect.OpenSnapshot
                || work instanceof Effect.FindExpired
                || work instanceof Effect.Digest;
    }

    private void execute(Effect.StoreWork work) {
        int partition = work.partition();
        SimulatedDisk disk = worker.disk();
        if (readsAll(work) && isCorrupted(partition)) {
            worker.submit(core -> core.corrupted(partition, worker.now()));
            return;
        }
        switch (work) {
            case Effect.Flush flush -> {
                disk.write(flush.meta(), flush.table().cleared(), flush.table().sorted());
                worker.submit(core -> core.flushed(partition, flush.table(), worker.now()));
            }
            case Effect.OpenSnapshot opened -> {
                open.put(partition + "/" + opened.transfer(), chunks(disk.content(partition)));
                readChunk(partition, opened.transfer());
            }
            case Effect.ReadChunk read -> readChunk(partition, read.transfer());
            case Effect.CloseSnapshot closed -> open.remove(partition + "/" + closed.transfer());
            case Effect.StageChunk chunk -> {
                if (chunk.sequence() == 0) {
                    staged.put(partition, new TreeMap<>());
                }
                Optional.ofNullable(staged.get(partition))
                        .ifPresent(into -> into.putAll(cluster.chunks.getOrDefault(chunk.chunk(), Map.of())));
                worker.submit(core -> core.chunkStaged(partition, chunk.transfer(), chunk.sequence(), worker.now()));
            }
            case Effect.InstallSnapshot install -> install(install);
            case Effect.AbandonSnapshot _ -> staged.remove(partition);
            case Effect.FindExpired find -> {
                Expiries found = disk.expired(partition, find.fromMillis(), find.logTimeMillis(), find.limit());
                worker.submit(core -> core.expired(partition, find.logTimeMillis(), found, worker.now()));
            }
            case Effect.RunTask run -> start(partition, run.task());
            case Effect.ReleaseTask release -> views.remove(release.task());
            case Effect.OpenBackupSnapshot _ -> {}
            case Effect.Digest digest -> {
                long hash = disk.content(partition).hashCode();
                worker.submit(
                        core -> core.digested(partition, digest.comparison(), digest.index(), hash, worker.now()));
            }
        }
    }

    /** A task runs at once, so that it reads a snapshot, and ends at a later time. */
    private void start(int partition, LongTask task) {
        SimulatedDisk view = worker.disk();
        if (!task.keepsSnapshot()) {
            // Exports and the sweeps of redelivery run tasks too.
            if (cluster.has(Feature.LONG_REQUESTS) && task instanceof LongEvaluation) {
                cluster.coverage.used(Feature.LONG_REQUESTS);
            }
        } else if (task instanceof IndexUpdate || !cluster.hasBug(InjectedBug.EXPORT_READS_CURRENT_STATE)) {
            view = views.computeIfAbsent(task, _ -> worker.disk().snapshot(partition));
        }
        run(partition, task, view);
    }

    void query(Effect.RunQuery query) {
        run(
                query.partition(),
                query.task(),
                Objects.requireNonNull(views.get(query.snapshot()), "the snapshot was released"));
    }

    private void run(int partition, LongTask task, SimulatedDisk view) {
        if (isCorrupted(partition)) {
            worker.submit(core -> core.corrupted(partition, worker.now()));
        } else {
            task.run(new SimulatedTaskHost(view, partition));
        }
        worker.whileAlive(
                Math.max(
                        cluster.tasksHeldUntilNanos - time.nanos(),
                        time.random.nextLong(time.chance(SLOW_TASKS) ? MAX_SLOW_TASK_NANOS : MAX_SLOW_LOAD_NANOS / 10)),
                () -> worker.submit(core -> core.taskEnded(partition, task, worker.now())));
    }

    /** Switches to the new state in one atomic write. */
    private void install(Effect.InstallSnapshot install) {
        Map<StateKey, Record> records =
                Optional.ofNullable(staged.remove(install.partition())).orElseThrow();
        if (cluster.hasBug(InjectedBug.SNAPSHOT_NOT_ATOMIC)) {
            Map<StateKey, Record> half = new TreeMap<>();
            records.entrySet().stream()
                    .limit(records.size() / 2)
                    .forEach(each -> half.put(each.getKey(), each.getValue()));
            worker.disk().install(install.meta(), half);
            worker.whileAlive(SECOND_STEP_NANOS, () -> enqueue(() -> installed(install, records)));
        } else {
            installed(install, records);
        }
    }

    private void installed(Effect.InstallSnapshot install, Map<StateKey, Record> records) {
        worker.disk().install(install.meta(), records);
        cluster.coverage.record(Coverage.RareEvent.SNAPSHOT_INSTALLED);
        worker.submit(core -> core.snapshotInstalled(install.partition(), install.transfer(), worker.now()));
    }

    private void readChunk(int partition, long transfer) {
        List<Map<StateKey, Record>> chunks = open.get(partition + "/" + transfer);
        if (chunks != null && !chunks.isEmpty()) {
            Map<StateKey, Record> chunk = chunks.removeFirst();
            if (cluster.hasBug(InjectedBug.SNAPSHOT_FORGETS_REPEATS)) {
                chunk.keySet().removeIf(stateKey -> stateKey.space() == Space.SYSTEM);
            }
            if (cluster.hasBug(InjectedBug.SNAPSHOT_OMITS_PAGES)) {
                chunk.keySet().removeIf(stateKey -> stateKey.space() == Space.PAGES);
            }
            Bytes name = Bytes.utf8("piece-" + cluster.chunks.size());
            cluster.chunks.put(name, chunk);
            boolean last = chunks.isEmpty();
            worker.submit(core -> core.chunkRead(partition, transfer, name, last, CHUNKS * 8L, worker.now()));
        }
    }

    private static List<Map<StateKey, Record>> chunks(Map<StateKey, Record> content) {
        List<Map<StateKey, Record>> chunks = new ArrayList<>();
        for (int i = 0; i < CHUNKS; i++) {
            chunks.add(new TreeMap<>());
        }
        int[] at = {0};
        content.forEach((key, record) -> chunks.get(at[0]++ % CHUNKS).put(key, record));
        return chunks;
    }
}

package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.storage.store.KeyCountsV1;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.Shrinkage;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the key counts of the replicas, and stores them with each batch (ADR 70).
 *
 * <p>Two sums can take too long for the writer: a recount of a replica without stored counts, and the pages of a dropped
 * collection. Each is a {@link CountWalk} that continues in the background, and is added to the differences of the later
 * batches when it ends. No counts are stored meanwhile, so a crash leads to a recount.
 *
 * <p>Thread-safe. Callers must hold a database permit.
 */
final class RocksCounts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksCounts.class);

    /** A waiting walk pins files and memtables. Beyond this number, the writer finishes a walk itself. */
    private static final int MAX_WALKS = 64;

    /** A recount starts only while fewer walks are running or waiting. */
    private static final int MAX_WALKS_FOR_RECOUNT = 2;

    /** @param voided the databases that have been cleared since the walk began */
    private record PendingWalk(CountWalk walk, boolean isRecount, Set<Database> voided) {}

    /** The counts of one state of a replica. Guarded by the partition lock. */
    private static final class Counted {
        private final boolean isCompact;
        private final KeyTally sums;
        private final List<PendingWalk> walks = new CopyOnWriteArrayList<>();
        private ReplicaState state;
        private boolean isStored;

        /** Whether a record was unreadable. The counts stay unknown until a snapshot or a restart. */
        private boolean isLost;

        Counted(ReplicaState state, boolean isCompact, List<KeyCounts> counts) {
            this.isCompact = isCompact;
            this.state = state;
            this.sums = new KeyTally(counts, isCompact);
        }

        boolean isComplete() {
            return !isLost && walks.isEmpty() && sums.isValid();
        }
    }

    private final RocksDatabase database;
    private final RocksReplicas replicas;
    private final Shrinkage shrinkage;
    private final Map<Integer, Counted> byPartition = new ConcurrentHashMap<>();
    private final AtomicInteger backgroundWalks = new AtomicInteger();
    private final ExecutorService background =
            Executors.newSingleThreadExecutor(BackgroundThreads.named("store-count"));

    volatile boolean isCompact;

    RocksCounts(RocksDatabase database, RocksReplicas replicas, Shrinkage shrinkage) {
        this.shrinkage = shrinkage;
        this.database = database;
        this.replicas = replicas;
    }

    /** Changes to compact sizes, for which each replica is counted again. Earlier releases enforce limits by the stored ones. */
    void enableCompactSizes() {
        isCompact = true;
    }

    /** Adds to a batch the counts that hold after it. Requires the partition lock until the batch is written. */
    void update(
            RocksBatch batch,
            @Nullable ReplicaState current,
            ReplicaState next,
            KeyRanges cleared,
            List<StoredChange> changes) {
        int partition = next.meta().partition();
        Counted counted;
        if (current != null && next.meta().present() && current.keyGeneration() == next.keyGeneration()) {
            counted = of(current);
        } else {
            counted = new Counted(next, isCompact, List.of());
            byPartition.put(partition, counted);
        }
        if (counted != null) {
            counted.state = next;
            counted.isStored = false;
            reading(counted, () -> apply(counted, change(counted, cleared, changes.stream())));
        }
        if (counted != null && counted.isComplete()) {
            store(batch, counted);
        } else {
            batch.delete(RocksFamily.META, MetaKeys.counts(partition));
        }
    }

    private CountChange change(Counted counted, KeyRanges cleared, Stream<StoredChange> changes) {
        return new CountChange(database, counted.state, counted.isCompact, cleared, changes);
    }

    private void apply(Counted counted, CountChange change) {
        change.applyTo(counted.sums);
        counted.walks.forEach(pending -> pending.voided().addAll(change.clearedDatabases));
        for (Bytes id : change.dropped) {
            KeyRanges pages = new KeyRanges(List.of(id, PageKeys.end(id)));
            start(
                    counted,
                    new CountWalk(database, counted.state, counted.isCompact, List.of(Space.PAGES), pages, -1),
                    false);
        }
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#counts}. */
    Optional<List<KeyCounts>> after(int partition, KeyRanges cleared, Stream<StoredChange> changes) {
        synchronized (replicas.lock(partition)) {
            ReplicaState state = replicas.state(partition);
            Counted counted = state == null || !state.meta().present() ? null : of(state);
            if (counted == null || counted.walks.stream().anyMatch(PendingWalk::isRecount)) {
                return Optional.empty();
            }
            KeyTally sums = new KeyTally(counted.sums.counts(), counted.isCompact);
            reading(
                    counted,
                    () -> change(counted, ClearedRanges.merged(database, counted.state, cleared), changes)
                            .applyTo(sums));
            return counted.isLost || !sums.isValid() ? Optional.empty() : Optional.of(sums.counts());
        }
    }

    /** Needs neither a permit nor the partition lock. */
    boolean isCounting(int partition) {
        Counted counted = byPartition.get(partition);
        return counted != null && !counted.walks.isEmpty();
    }

    /** Starts the recounts that are due, and stores the counts that no batch has stored. */
    void catchUp() {
        for (int partition : replicas.states.keySet()) {
            synchronized (replicas.lock(partition)) {
                ReplicaState state = replicas.state(partition);
                Counted counted = state == null || !state.meta().present() || database.isCorrupted() ? null : of(state);
                if (counted != null && counted.isComplete() && !counted.isStored) {
                    try (RocksBatch batch = database.batch(0)) {
                        store(batch, counted);
                        batch.write();
                    }
                }
            }
        }
    }

    private void store(RocksBatch batch, Counted counted) {
        weigh(counted);
        Bytes encoded = KeyCountsV1.encode(counted.state, counted.isCompact, counted.sums.counts());
        batch.put(RocksFamily.META, MetaKeys.counts(counted.state.meta().partition()), encoded.toArray());
        counted.isStored = true;
    }

    private void weigh(Counted counted) {
        ReplicaState state = counted.state;
        shrinkage.counted(
                state.meta().partition(),
                state.meta().present() ? state.keyGeneration() : -1,
                counted.sums.counts().stream().mapToLong(KeyCounts::bytes).sum());
    }

    /** Returns the counts of the current state, which it loads or recounts if necessary; null if a recount must wait. */
    private @Nullable Counted of(ReplicaState state) {
        int partition = state.meta().partition();
        Counted known = byPartition.get(partition);
        if (known != null && known.state.equals(state) && known.isCompact == isCompact) {
            return known;
        }
        byPartition.remove(partition);
        Optional<Counted> stored = load(state);
        if (stored.isEmpty() && backgroundWalks.get() >= MAX_WALKS_FOR_RECOUNT) {
            return null;
        }
        Counted counted = stored.orElseGet(() -> new Counted(state, isCompact, List.of()));
        counted.isStored = stored.isPresent();
        byPartition.put(partition, counted);
        if (stored.isEmpty()) {
            start(
                    counted,
                    new CountWalk(database, state, counted.isCompact, CountChange.COUNTED_SPACES, KeyRanges.ALL, 1),
                    true);
        } else {
            weigh(counted);
        }
        return counted;
    }

    private Optional<Counted> load(ReplicaState state) {
        try {
            byte[] encoded = database.value(
                    RocksFamily.META, MetaKeys.counts(state.meta().partition()));
            if (encoded == null) {
                return Optional.empty();
            }
            Optional<List<KeyCounts>> counts = KeyCountsV1.decode(state, Bytes.wrap(encoded));
            if (KeyCountsV1.isCompact(Bytes.wrap(encoded))) {
                enableCompactSizes();
                return counts.map(each -> new Counted(state, true, each));
            }
            return counts.filter(_ -> !isCompact).map(each -> new Counted(state, false, each));
        } catch (CorruptionException | MalformedException replacedByRecount) {
            return Optional.empty();
        }
    }

    /** A walk that ends with its first step never leaves the calling thread. */
    private void start(Counted counted, CountWalk walk, boolean isRecount) {
        PendingWalk pending = new PendingWalk(walk, isRecount, new TreeSet<>());
        counted.walks.add(pending);
        if (!step(counted, walk) || backgroundWalks.get() >= MAX_WALKS) {
            finish(counted, pending);
            return;
        }
        backgroundWalks.incrementAndGet();
        try {
            background.execute(() -> continueInBackground(counted, pending));
        } catch (RejectedExecutionException closing) {
            walk.close();
        }
    }

    /** Returns whether the walk has more to read. */
    private boolean step(Counted counted, CountWalk walk) {
        try {
            return walk.step();
        } catch (CorruptionException | MalformedException | UncheckedIOException unreadable) {
            lose(counted, unreadable);
            return false;
        }
    }

    private void continueInBackground(Counted counted, PendingWalk pending) {
        int partition = counted.state.meta().partition();
        try (CountWalk walk = pending.walk()) {
            do {
                if (background.isShutdown() || byPartition.get(partition) != counted) {
                    return;
                }
            } while (step(counted, walk));
            synchronized (replicas.lock(partition)) {
                finish(counted, pending);
            }
        } finally {
            backgroundWalks.decrementAndGet();
        }
        try {
            catchUp();
        } catch (UncheckedIOException e) {
            LOG.warn("Cannot store the key counts; the next checkpoint retries: {}", e.getMessage());
        }
    }

    private void finish(Counted counted, PendingWalk pending) {
        try (CountWalk walk = pending.walk()) {
            reading(counted, () -> {
                KeyTally sums = walk.finish();
                sums.reset(pending.voided());
                counted.sums.add(sums);
            });
        } finally {
            counted.walks.remove(pending);
        }
    }

    /** An unreadable record must not fail a flush. Reads and the scrubber report it. */
    private void reading(Counted counted, Runnable update) {
        try {
            if (!counted.isLost) {
                update.run();
            }
        } catch (CorruptionException | MalformedException | UncheckedIOException unreadable) {
            lose(counted, unreadable);
        }
    }

    private void lose(Counted counted, RuntimeException cause) {
        int partition = counted.state.meta().partition();
        synchronized (replicas.lock(partition)) {
            counted.isLost = true;
        }
        LOG.warn(
                "Cannot count the keys of partition {}, so DBSIZE and INFO will scan it: {}",
                partition,
                cause.getMessage());
    }

    /** Cancels the walks, and waits until they have released the database. */
    @Override
    public void close() {
        background.close();
    }
}

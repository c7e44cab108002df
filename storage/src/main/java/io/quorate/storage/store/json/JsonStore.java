package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoreView;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.Directories;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A store with one human-readable JSON file for each key, intended for up to 100,000 keys.
 *
 * <p>After a crash, files may be newer than the replica's meta; replaying the log from there restores consistency. All
 * partitions share one directory, which is safe because a key never changes its partition. Records are read from their
 * files on every call, and a corrupt or deleted file marks the replica as corrupted. Thread-safe. After {@link #close},
 * calls throw {@link IllegalStateException}.
 */
public final class JsonStore implements KeyValueStore {
    interface DiskCall<T> {
        T call() throws IOException;
    }

    private final JsonLayout layout;
    private final CloseGuard guard;
    private final Map<Integer, JsonReplica> replicas = new ConcurrentHashMap<>();
    private final AtomicInteger lastDirectory = new AtomicInteger();
    private final Object syncing = new Object();

    private JsonStore(JsonLayout layout) {
        this.layout = layout;
        this.guard = new CloseGuard("the store in " + layout.root());
    }

    /**
     * Opens or creates the store and completes operations that a crash interrupted. Unrelated files in the directory
     * are untouched unless a key of the same name is written. Fails if the store has a newer format or corrupt metadata. The
     * caller has locked the data directory.
     */
    public static JsonStore open(Path root) throws StoreOpenException {
        JsonLayout layout = JsonLayout.in(root);
        JsonStore store = new JsonStore(layout);
        try {
            JsonStoreRecovery.prepare(layout);
            for (int partition : JsonStoreRecovery.partitions(layout)) {
                store.replica(partition).load();
            }
            return store;
        } catch (MalformedException e) {
            throw StoreFormat.corrupted(root, "invalid replica meta record", e);
        } catch (IOException e) {
            throw new StoreOpenException("Cannot open the store in " + root + ": " + e, e);
        }
    }

    @Override
    public Map<Integer, ReplicaMeta> replicas() {
        try (var _ = guard.enter()) {
            Map<Integer, ReplicaMeta> metas = new TreeMap<>();
            replicas.forEach((partition, replica) -> replica.meta().ifPresent(meta -> metas.put(partition, meta)));
            return metas;
        }
    }

    @Override
    public void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes) {
        GenerationRule.checkBatch(meta, changes.size());
        guarded("writing", () -> replica(meta.partition()).write(meta, cleared, changes));
    }

    @Override
    public void sync() {
        guarded("syncing", () -> {
            synchronized (syncing) {
                // Capture the metas before the directory sync: a later meta may cover an unsynced rename.
                Map<Integer, ReplicaMeta> metas = replicas();
                Directories.sync(layout.root());
                for (ReplicaMeta meta : metas.values()) {
                    replica(meta.partition()).sync(meta);
                }
            }
            return layout;
        });
    }

    @Override
    public Optional<Record> read(int partition, Space space, Bytes key) {
        return guarded("reading", () -> replica(partition).read(space, key));
    }

    @Override
    public List<KeyedRecord> pagesFrom(int partition, Bytes from, int limit) {
        return guarded("reading", () -> replica(partition).pagesFrom(from, limit));
    }

    @Override
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return guarded("reading", () -> replica(partition).recordsFrom(from, limit));
    }

    @Override
    public Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        return guarded("reading", () -> replica(partition).expired(fromMillis, logTimeMillis, limit));
    }

    @Override
    public long digest(int partition) {
        return guarded("reading", () -> replica(partition).digest());
    }

    @Override
    public SnapshotSource openSnapshot(int partition) {
        return link(partition).source();
    }

    @Override
    public StoreView openView(int partition) {
        return link(partition);
    }

    private JsonView link(int partition) {
        return guarded("linking a snapshot", () -> {
            Path directory = layout.views().resolve(Integer.toString(lastDirectory.incrementAndGet()));
            return replica(partition).view(directory, guard);
        });
    }

    @Override
    public long sizeBytes(int partition) {
        return replica(partition).sizeBytes();
    }

    @Override
    public SnapshotSink stageSnapshot(int partition) {
        return guarded("staging a snapshot", () -> {
            Path directory = layout.staged().resolve(partition + "-" + lastDirectory.incrementAndGet());
            return new JsonSnapshotSink(this, partition, directory);
        });
    }

    void install(int partition, Path staged, ReplicaMeta meta, ExpiryIndex expiries) {
        try {
            guarded("installing a snapshot", () -> {
                replica(partition).install(staged, meta, expiries);
                return meta;
            });
        } catch (UncheckedIOException | MalformedException e) {
            guard.close("a snapshot install was interrupted; a restart will complete it", () -> {});
            throw e;
        }
    }

    @Override
    public void close() {
        guard.close(() -> {});
    }

    /** Runs the call under the close guard, and adds context to an I/O error. */
    <T> T guarded(String operation, DiskCall<T> call) {
        try (var _ = guard.enter()) {
            return call.call();
        } catch (IOException e) {
            throw new UncheckedIOException(new IOException(
                    "The store in " + layout.root() + " failed while " + operation + ": " + e
                            + ". Previously synced data is preserved.",
                    e));
        }
    }

    private JsonReplica replica(int partition) {
        return replicas.computeIfAbsent(partition, number -> new JsonReplica(number, layout));
    }
}

package io.quorate.storage.store;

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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Wraps a store with injected I/O errors, thrown before anything is changed. As thread-safe as the wrapped store. */
final class FaultyStore implements KeyValueStore {
    /** The calls that can fail. */
    enum Call {
        WRITE,
        SYNC,
        READ,
        INSTALL
    }

    private final KeyValueStore store;
    private final Set<Call> failing = ConcurrentHashMap.newKeySet();

    FaultyStore(KeyValueStore store) {
        this.store = store;
    }

    /** Makes such calls fail from now on. */
    void fail(Call call) {
        failing.add(call);
    }

    /** Lets such calls succeed again. */
    void recover(Call call) {
        failing.remove(call);
    }

    private void check(Call call) {
        if (failing.contains(call)) {
            throw new UncheckedIOException(new IOException("the disk fails on " + call));
        }
    }

    @Override
    public Map<Integer, ReplicaMeta> replicas() {
        return store.replicas();
    }

    @Override
    public void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes) {
        check(Call.WRITE);
        store.write(meta, cleared, changes);
    }

    @Override
    public void sync() {
        check(Call.SYNC);
        store.sync();
    }

    @Override
    public Optional<Record> read(int partition, Space space, Bytes key) {
        check(Call.READ);
        return store.read(partition, space, key);
    }

    @Override
    public List<KeyedRecord> pagesFrom(int partition, Bytes from, int limit) {
        return store.pagesFrom(partition, from, limit);
    }

    @Override
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        check(Call.READ);
        return store.recordsFrom(partition, from, limit);
    }

    @Override
    public Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        check(Call.READ);
        return store.expired(partition, fromMillis, logTimeMillis, limit);
    }

    @Override
    public long digest(int partition) {
        check(Call.READ);
        return store.digest(partition);
    }

    @Override
    public SnapshotSource openSnapshot(int partition) {
        check(Call.READ);
        return store.openSnapshot(partition);
    }

    @Override
    public StoreView openView(int partition) {
        check(Call.READ);
        return store.openView(partition);
    }

    @Override
    public SnapshotSink stageSnapshot(int partition) {
        SnapshotSink sink = store.stageSnapshot(partition);
        return new SnapshotSink() {
            @Override
            public void add(Bytes chunk) {
                check(Call.WRITE);
                sink.add(chunk);
            }

            @Override
            public void install(ReplicaMeta meta) {
                check(Call.INSTALL);
                sink.install(meta);
            }

            @Override
            public void abandon() {
                sink.abandon();
            }
        };
    }

    @Override
    public void close() {
        store.close();
    }
}

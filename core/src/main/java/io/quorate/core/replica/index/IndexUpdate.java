package io.quorate.core.replica.index;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Database;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Brings the indexes of a replica to one snapshot, which it then keeps for queries. */
public final class IndexUpdate implements LongTask {
    private static final int LISTED_KEYS = 1_000;

    final long startedNanos;

    private final SearchEngine engine;
    private final int partition;
    private final SearchEngine.Changes changes;
    private final MemoryRange unflushed;
    private final long timeMillis;
    private SearchEngine.@Nullable View view;
    private boolean isAbandoned;

    /** The flush of the memtables must be submitted directly after this task. */
    IndexUpdate(SearchEngine engine, Replica replica, SearchEngine.Changes changes, long startedNanos) {
        this.engine = engine;
        this.partition = replica.partition;
        this.changes = changes;
        this.unflushed = replica.table.frozenRange();
        this.timeMillis = replica.table.logTimeMillis();
        this.startedNanos = startedNanos;
    }

    int changedKeys() {
        return changes.keys().size();
    }

    /** Its replica is dropped while it runs. */
    void abandon() {
        isAbandoned = true;
    }

    /**
     * Discards what an abandoned update has built. Call it when the task has ended.
     *
     * @param hasReplica whether the worker has a replica of the partition again, which then owns the indexes
     */
    public void ended(boolean hasReplica) {
        if (isAbandoned) {
            view().ifPresent(SearchEngine.View::close);
        }
        if (!hasReplica) {
            engine.drop(partition);
        }
    }

    /** Empty until the update has ended, and if the store was unreadable. */
    public Optional<SearchEngine.View> view() {
        return Optional.ofNullable(view);
    }

    @Override
    public boolean keepsSnapshot() {
        return true;
    }

    @Override
    public void run(Host host) {
        host.store().skipNextWrite();
        view = engine.update(partition, snapshot(host), changes);
    }

    /** @param host that of this task, or of one that shares its snapshot */
    public SearchEngine.Snapshot snapshot(Host host) {
        return new SearchEngine.Snapshot() {
            @Override
            public long timeMillis() {
                return timeMillis;
            }

            @Override
            public Optional<Record> key(Bytes storedKey) {
                return unflushed.read(Space.KEYS, storedKey, host.store()::read);
            }

            @Override
            public Optional<Record> page(Bytes pageKey) {
                return unflushed.read(Space.PAGES, pageKey, host.store()::read);
            }

            @Override
            public long countKeys(Database database) {
                return host.store().counts().stream()
                        .flatMap(List::stream)
                        .filter(counts -> counts.database().equals(database))
                        .mapToLong(KeyCounts::keys)
                        .sum();
            }

            @Override
            public PartitionView.Page list(Bytes prefix, Bytes from) {
                ScannedPage page = unflushed.page(
                        new ScanRequest(partition, prefix, from, LISTED_KEYS, ScanRequest.MAX_BYTES, ScanDetail.KEYS),
                        host.store()::scan);
                return new PartitionView.Page(
                        page.records().stream().map(KeyedRecord::key).toList(), page.next());
            }
        };
    }
}

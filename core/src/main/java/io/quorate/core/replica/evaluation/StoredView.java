package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Database;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.lock.Footprint;
import io.quorate.core.replica.table.ScannedPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A partition as a long request reads it: a snapshot of the store and the memtables, whose time stands still. A key that another request
 * had locked stops the evaluation.
 */
final class StoredView implements PartitionView {

    /** Above the serial numbers of the IDs that the event loop creates. */
    private static final long FIRST_SERIAL = 1L << 48;

    /** No client sees this, because the request runs again. */
    private static final String LOCKED = "TRYAGAIN a key is locked";

    private final LongEvaluation task;
    private final Entry start;
    private final Footprint footprint;
    private final LongTask.Host host;
    private final Budget budget;
    /** The first IDs that {@link #newCollectionId} has returned. */
    final List<Bytes> createdIds = new ArrayList<>();

    private long serial = FIRST_SERIAL;

    StoredView(LongEvaluation task, LongTask.Host host, Budget budget) {
        this.task = task;
        this.start = task.start;
        this.footprint = task.footprint;
        this.host = host;
        this.budget = budget;
    }

    private Optional<Record> read(Space space, Bytes key) {
        return task.unflushed.read(space, key, host.store()::read);
    }

    @Override
    public Optional<Record> stored(Bytes key) {
        if (!footprint.mayRead(key)) {
            budget.stop(LOCKED);
            return Optional.empty();
        }
        Optional<Record> record = read(Space.KEYS, key);
        record.ifPresent(found -> footprint.found(key, found));
        return record;
    }

    @Override
    public boolean isExpired(Bytes key) {
        return stored(key)
                .filter(record -> record.expiredAt(start.logTimeMillis()))
                .isPresent();
    }

    @Override
    public Optional<Record> unexpired(Bytes key) {
        return stored(key)
                .filter(record -> !record.expiredAt(start.logTimeMillis()))
                .map(start.clockOffset()::toWallTime);
    }

    @Override
    public Page page(Bytes prefix, Bytes from, int limit) {
        if (!footprint.mayList(prefix)) {
            budget.stop(LOCKED);
            return Page.EMPTY;
        }
        var request = new ScanRequest(
                task.input.request().partition(), prefix, from, limit, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        ScannedPage page = task.unflushed.page(request, host.store()::scan);
        page.records().forEach(each -> footprint.found(each.key(), each.record()));
        return new Page(page.records().stream().map(KeyedRecord::key).toList(), page.next());
    }

    @Override
    public OptionalLong maintainedCount(Database database) {
        return task.unflushed.isEmpty() && footprint.mayList(database.prefix())
                ? host.store().counts().stream()
                        .flatMap(List::stream)
                        .filter(counts -> counts.database().equals(database))
                        .mapToLong(KeyCounts::keys)
                        .findFirst()
                : OptionalLong.empty();
    }

    @Override
    public Optional<Bytes> collectionPage(Bytes pageKey) {
        return read(Space.PAGES, pageKey).map(record -> record.value().bytes());
    }

    @Override
    public Revision watchRemoval(Bytes key) {
        return task.removals.last();
    }

    @Override
    public boolean mayBeWatched(Bytes key) {
        return task.removals.mayBeWatched(key);
    }

    @Override
    public Revision lastRemoval(Bytes key) {
        return task.removals.lastOf(key);
    }

    @Override
    public Reply search(Arguments query, Keyspace keyspace) {
        if (!footprint.mayList(keyspace.context().database().prefix())) {
            budget.stop(LOCKED);
            return Reply.NULL;
        }
        footprint.expiresAt(task.queries.expiresMillis());
        return task.queries.run(query, keyspace, task.input.scope(), host);
    }

    @Override
    public int level() {
        return task.input.level();
    }

    @Override
    public int randomSeed() {
        return host.environment().randomSeed();
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        Bytes id = PageKeys.id(databasePrefix, start.position().revision(), serial++);
        if (createdIds.size() < StagedParts.MAX_FRESH_IDS) {
            createdIds.add(id);
        }
        return id;
    }
}

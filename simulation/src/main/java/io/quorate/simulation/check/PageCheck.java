package io.quorate.simulation.check;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.Garbage;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that one partition stores exactly the pages that its collections and their garbage records refer to, in the log
 * and on every disk.
 */
final class PageCheck {
    private final int partition;
    private final CommittedLog log;

    /** The pages after each entry that concerns them. */
    private final TreeMap<Long, Map<StateKey, Record>> versions = new TreeMap<>(Map.of(0L, Map.of()));

    /** For each worker, the last entry of its store when that was last compared. */
    private final Map<String, Long> compared = new HashMap<>();

    PageCheck(int partition, CommittedLog log) {
        this.partition = partition;
        this.log = log;
    }

    /** Checks the state after the last committed entry. A key owns its pages until it is removed, even if it has expired. */
    void committed(Entry entry) {
        if (entry.changes().stream().noneMatch(this::concernsPages)
                && !log.staged(log.last() - 1).isPartlyApplied()) {
            return;
        }
        Map<StateKey, Record> reached = new HashMap<>();
        if (log.staged(log.last()).isPartlyApplied()) {
            // Keys and pages match again after the last part of the write.
            log.pages()
                    .forEach(page ->
                            reached.put(page, log.state(page, log.last()).orElseThrow()));
            versions.put(log.last(), reached);
            return;
        }
        for (StateKey key : log.keys()) {
            log.state(key, log.last()).ifPresent(record -> readPages(key, record.value(), reached));
        }
        for (StateKey page : log.pages()) {
            if (!reached.containsKey(page)) {
                throw violation(Invariant.NO_PAGE_LEAKS, "no key refers to " + page);
            }
        }
        versions.put(log.last(), reached);
    }

    private boolean concernsPages(Change change) {
        return change instanceof Change.PutPage
                || change instanceof Change.DeletePage
                || change instanceof Change.Clear
                || change.clientKey()
                        .filter(key -> ownsPages(key, log.last() - 1) || ownsPages(key, log.last()))
                        .isPresent();
    }

    private boolean ownsPages(Bytes key, long index) {
        return log.state(new StateKey(Space.KEYS, key), index)
                .filter(record -> !StoredCollection.idOf(record.value()).isEmpty())
                .isPresent();
    }

    private void readPages(StateKey key, Value value, Map<StateKey, Record> reached) {
        if (StoredCollection.idOf(value).isEmpty()) {
            return;
        }
        StoredCollection.open(value, (_, pageKey) -> read(key, new StateKey(Space.PAGES, pageKey), reached))
                .readAll();
        garbageRecords()
                .filter(record -> PageKeys.idOfGarbage(record.key()).equals(StoredCollection.idOf(value)))
                .forEach(record -> new Garbage(record.key(), this::stored)
                        .visit(() -> false, page -> read(record, new StateKey(Space.PAGES, page), reached)));
    }

    private Stream<StateKey> garbageRecords() {
        return log.pages().stream().filter(page -> PageKeys.isGarbage(page.key()));
    }

    private Optional<Bytes> stored(Bytes page) {
        return log.state(new StateKey(Space.PAGES, page), log.last())
                .map(record -> record.value().bytes());
    }

    void checkNoGarbage() {
        garbageRecords().findFirst().ifPresent(record -> {
            throw violation(Invariant.NO_PAGE_LEAKS, record + " is still stored");
        });
    }

    private Bytes read(StateKey key, StateKey page, Map<StateKey, Record> reached) {
        Record record = log.state(page, log.last())
                .orElseThrow(() -> violation(Invariant.NO_PAGE_IS_MISSING, key + " refers to the missing " + page));
        if (reached.put(page, record) != null) {
            throw violation(Invariant.NO_PAGE_IS_MISSING, key + " shares " + page + " with another key");
        }
        return record.value().bytes();
    }

    /** Compares the pages in a worker's store with the log, at the last entry that the store contains. */
    void checkStore(SimulatedWorker worker) {
        long index = worker.disk().applied(partition);
        Map<StateKey, Record> stored = worker.disk().pages(partition);
        if (!Objects.equals(compared.put(worker.id, index), index)
                && !pagesAt(index).equals(new HashMap<>(stored))) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s: the %d stored pages of partition %d at %d differ from the %d of the committed log"
                            .formatted(
                                    worker.id,
                                    stored.size(),
                                    partition,
                                    index,
                                    pagesAt(index).size()));
        }
    }

    private Map<StateKey, Record> pagesAt(long index) {
        return Objects.requireNonNull(versions.floorEntry(index)).getValue();
    }

    private Violation violation(Invariant invariant, String what) {
        return new Violation(invariant, "partition %d: after entry %d, %s".formatted(partition, log.last(), what));
    }
}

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks that one partition stores exactly the pages that its collections and their garbage records refer to, in the log
 * and on every disk.
 */
final class PageCheck {
    private final CommittedLog log;

    /** The pages after each entry that concerns them. */
    private final TreeMap<Long, Map<StateKey, Record>> versions = new TreeMap<>(Map.of(0L, Map.of()));

    /** For each worker, the last entry of its store when that was last compared. */
    private final Map<String, Long> compared = new HashMap<>();

    PageCheck(CommittedLog log) {
        this.log = log;
    }

    /** Checks the state after the last committed entry. A key owns its pages until it is removed, even if it has expired. */
    void committed(Entry entry) {
        if (entry.changes().stream().noneMatch(this::concernsPages)
                && !log.staged(log.last() - 1).isPartlyApplied()) {
            return;
        }
        Map<StateKey, Record> pages = new HashMap<>();
        log.pages.forEach(page -> pages.put(page, log.state(page, log.last()).orElseThrow()));
        versions.put(log.last(), pages);
        // Keys and pages match again after the last part of a large write.
        if (!log.staged(log.last()).isPartlyApplied()) {
            checkOwners(
                    "after entry " + log.last(),
                    log.keys.stream().map(StateKey::key).toList(),
                    key -> log.state(Space.KEYS, key, log.last()),
                    pages);
        }
    }

    /** Checks that each page belongs to exactly one of the keys, and that none of theirs is missing. */
    void checkOwners(
            String when, List<Bytes> keys, Function<Bytes, Optional<Record>> records, Map<StateKey, Record> pages) {
        Walk walk = new Walk(when, pages);
        keys.forEach(key -> records.apply(key).ifPresent(record -> walk.readPages(key, record.value())));
        if (walk.reached.size() < pages.size()) {
            List<StateKey> leaked = pages.keySet().stream()
                    .filter(page -> !walk.reached.contains(page))
                    .sorted()
                    .toList();
            throw log.violation(Invariant.NO_PAGE_LEAKS, when + ", no key refers to " + leaked.getFirst());
        }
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
        return log.state(Space.KEYS, key, index)
                .filter(record -> !StoredCollection.idOf(record.value()).isEmpty())
                .isPresent();
    }

    /** Visits the pages that collections and their garbage records refer to. */
    private final class Walk {
        final Set<StateKey> reached = new HashSet<>();
        private final String when;
        private final Map<StateKey, Record> pages;
        private final List<Bytes> garbageRecords;

        Walk(String when, Map<StateKey, Record> pages) {
            this.when = when;
            this.pages = pages;
            this.garbageRecords = pages.keySet().stream()
                    .map(StateKey::key)
                    .filter(PageKeys::isGarbage)
                    .sorted()
                    .toList();
        }

        void readPages(Bytes key, Value value) {
            Bytes id = StoredCollection.idOf(value);
            if (id.isEmpty()) {
                return;
            }
            StoredCollection.open(value, (_, page) -> read(key, page)).readAll();
            garbageRecords.stream()
                    .filter(record -> PageKeys.idOfGarbage(record).equals(id))
                    .forEach(
                            record -> new Garbage(record, this::stored).visit(() -> false, page -> read(record, page)));
        }

        private Optional<Bytes> stored(Bytes page) {
            return Optional.ofNullable(pages.get(new StateKey(Space.PAGES, page)))
                    .map(record -> record.value().bytes());
        }

        private Bytes read(Bytes owner, Bytes page) {
            if (!reached.add(new StateKey(Space.PAGES, page))) {
                throw log.violation(
                        Invariant.NO_PAGE_IS_MISSING, when + ", " + owner + " shares " + page + " with another key");
            }
            return stored(page)
                    .orElseThrow(() -> log.violation(
                            Invariant.NO_PAGE_IS_MISSING, when + ", " + owner + " refers to the missing page " + page));
        }
    }

    void checkNoGarbage() {
        log.pages.stream()
                .filter(page -> PageKeys.isGarbage(page.key()))
                .findFirst()
                .ifPresent(record -> {
                    throw log.violation(Invariant.NO_PAGE_LEAKS, record + " is still stored");
                });
    }

    /** Compares the pages in a worker's store with the log, at the last entry that the store contains. */
    void checkStore(SimulatedWorker worker) {
        long index = worker.disk().applied(log.partition);
        Map<StateKey, Record> stored = worker.disk().pages(log.partition);
        if (!Objects.equals(compared.put(worker.id, index), index)
                && !pagesAt(index).equals(new HashMap<>(stored))) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s: the %d stored pages of partition %d at %d differ from the %d of the committed log"
                            .formatted(
                                    worker.id,
                                    stored.size(),
                                    log.partition,
                                    index,
                                    pagesAt(index).size()));
        }
    }

    Map<StateKey, Record> pagesAt(long index) {
        return Objects.requireNonNull(versions.floorEntry(index)).getValue();
    }
}

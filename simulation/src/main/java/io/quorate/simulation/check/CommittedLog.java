package io.quorate.simulation.check;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.SessionState;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.SessionStateCodecV1;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reference log of one partition: each committed entry as it was first applied by any replica, and the resulting
 * versions of every key.
 */
public final class CommittedLog {
    private static final NavigableMap<Long, Optional<Record>> NO_VERSIONS = Collections.emptyNavigableMap();

    public final int partition;
    public final List<Entry> entries = new ArrayList<>();
    public final List<StateKey> keys = new ArrayList<>();
    /** The keys that re-executed writes may have changed. A call with two effects is not linearizable. */
    public final Set<Bytes> reexecutedKeys = new TreeSet<>();

    private final Map<StateKey, NavigableMap<Long, Optional<Record>>> versions = new HashMap<>();
    /** The idempotency keys and sessions that remain after the whole log is applied. */
    final Set<StateKey> idempotencyRecords = new TreeSet<>();

    private final Set<Bytes> executed = new HashSet<>();
    private final Set<Bytes> reexecuted = new HashSet<>();
    private final TreeMap<Long, KeyRanges> cleared = new TreeMap<>();
    /** The remaining retry records and the notification setting, which count toward no limit. */
    final Set<StateKey> redisRecords = new TreeSet<>();
    /** The pages of collections that remain after the whole log is applied. */
    final Set<StateKey> pages = new TreeSet<>();

    public CommittedLog(int partition) {
        this.partition = partition;
    }

    /** Records that a replica applied an entry, and checks that other replicas applied the same entry at that index. */
    public void applied(Entry entry, String worker) {
        if (entry.index() <= entries.size()) {
            Entry before = entries.get((int) entry.index() - 1);
            if (!same(before, entry)) {
                throw violation(
                        Invariant.COMMITTED_IS_FINAL,
                        "%s applied %s where %s was committed".formatted(worker, entry, before));
            }
        } else if (entry.index() == entries.size() + 1) {
            entries.add(entry);
            entry.changes().forEach(change -> record(entry.index(), change));
        } else {
            throw new Violation(
                    Invariant.COMMITTED_IS_FINAL,
                    "%s applied %s of partition %d before any replica applied the previous entry"
                            .formatted(worker, entry, partition));
        }
    }

    private void record(long index, Change change) {
        switch (change) {
            case Change.Put put -> record(index, new StateKey(Space.KEYS, put.key()), Optional.of(put.record()));
            case Change.Delete delete -> record(index, new StateKey(Space.KEYS, delete.key()), Optional.empty());
            case Change.PutPage put -> {
                StateKey page = new StateKey(Space.PAGES, put.key());
                pages.add(page);
                record(index, page, Optional.of(put.record()));
            }
            case Change.DeletePage delete -> removePages(index, key -> key.startsWith(delete.key()));
            case Change.Expire expire -> {
                StateKey stateKey = new StateKey(expire.space(), expire.key());
                if (expire.space() != Space.SYSTEM || !SystemKeys.isStagingId(expire.key())) {
                    checkExpired(index, stateKey);
                }
                idempotencyRecords.remove(stateKey);
                redisRecords.remove(stateKey);
                record(index, stateKey, Optional.empty());
            }
            case Change.RecordOutcome recorded -> {
                StateKey stateKey = new StateKey(Space.SYSTEM, recorded.id());
                if (!idempotencyRecords.add(stateKey)) {
                    throw violation(
                            Invariant.REPEATED_IS_DONE_ONCE,
                            "%s is recorded at index %d and again at %d"
                                    .formatted(stateKey, versions(stateKey).lastKey(), index));
                }
                if (!executed.add(recorded.id())) {
                    reexecuted(recorded.id(), versions(stateKey).firstKey(), index);
                }
                record(index, stateKey, Optional.of(recorded.record()));
            }
            case Change.PutSystem renew -> {
                StateKey stateKey = new StateKey(Space.SYSTEM, renew.id());
                if (SystemKeys.isSessionId(renew.id())) {
                    checkSessionWrite(index, stateKey, renew.record());
                } else {
                    redisRecords.add(stateKey);
                }
                record(index, stateKey, Optional.of(renew.record()));
            }
            case Change.Clear clear -> {
                keys.stream()
                        .filter(stateKey -> clear.keys().contains(stateKey.key()))
                        .forEach(stateKey -> record(index, stateKey, Optional.empty()));
                removePages(index, clear.keys()::contains);
                cleared.put(index, clear.keys());
            }
            case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
        }
    }

    private void removePages(long index, Predicate<Bytes> isRemoved) {
        for (StateKey page : List.copyOf(pages)) {
            if (isRemoved.test(page.key())) {
                pages.remove(page);
                record(index, page, Optional.empty());
            }
        }
    }

    private void reexecuted(Bytes id, long firstIndex, long index) {
        reexecuted.add(id);
        Stream.of(firstIndex, index)
                .flatMap(each -> entry(each).changes().stream())
                .forEach(change -> change.clientKey().ifPresent(reexecutedKeys::add));
    }

    /**
     * Whether a write was executed again after its idempotency key had expired. Clients retry only briefly, so this
     * requires a leader that started with its clock set forward; {@link TimeChecks} allows no other jump.
     */
    public boolean wasReexecuted(Bytes writeId) {
        return reexecuted.contains(writeId);
    }

    /** Checks that the session has not expired and executes each sequence number only once. */
    private void checkSessionWrite(long index, StateKey session, Record renewed) {
        Optional<Record> before = state(session, index - 1).filter(record -> !record.expiredAt(logTime(index)));
        if (before.isEmpty()) {
            throw violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "entry %d uses session %s, which had expired at log time %d"
                            .formatted(index, session, logTime(index)));
        }
        Set<Long> known = session(before.get()).outcomes().keySet();
        for (long sequence : session(renewed).outcomes().keySet()) {
            if (!known.contains(sequence) && !executed.add(WriteIds.sessionWriteId(session.key(), sequence))) {
                throw violation(
                        Invariant.REPEATED_IS_DONE_ONCE,
                        "sequence number %d of session %s is executed again at %d".formatted(sequence, session, index));
            }
        }
    }

    public static SessionState session(Record record) {
        return SessionStateCodecV1.decode(record.value().bytes());
    }

    private void checkExpired(long index, StateKey stateKey) {
        Optional<Record> before = state(stateKey, index - 1);
        if (before.filter(record -> record.expiredAt(logTime(index))).isEmpty()) {
            throw violation(
                    Invariant.CONDITIONS_FOLLOW_THE_LOG,
                    "entry %d expires %s at log time %d, but the record is %s"
                            .formatted(index, stateKey, logTime(index), before));
        }
    }

    private void record(long index, StateKey stateKey, Optional<Record> record) {
        NavigableMap<Long, Optional<Record>> history = versions.get(stateKey);
        if (history == null) {
            history = new TreeMap<>();
            versions.put(stateKey, history);
            if (stateKey.space() == Space.KEYS) {
                keys.add(stateKey);
            }
        }
        history.put(index, record);
    }

    /** Term and index identify an entry; the changes are compared as well, to detect a bug that breaks this. */
    private static boolean same(Entry one, Entry other) {
        return one.position().equals(other.position()) && one.changes().equals(other.changes());
    }

    public long last() {
        return entries.size();
    }

    public Optional<Entry> at(long index) {
        return index < 1 || index > entries.size() ? Optional.empty() : Optional.of(entries.get((int) index - 1));
    }

    /** Returns the entry at an index that must be committed. */
    public Entry entry(long index) {
        return at(index).orElseThrow();
    }

    /** Whether the entry with this term and index is committed. */
    public boolean contains(Revision revision) {
        return at(revision.index())
                .filter(entry -> entry.term() == revision.term())
                .isPresent();
    }

    /** Whether keys with this prefix were cleared at an index in {@code (after, upTo]}. */
    public boolean wasCleared(Bytes prefix, long after, long upTo) {
        return cleared.subMap(after, false, Math.max(after, upTo), true).values().stream()
                .anyMatch(ranges -> ranges.overlaps(prefix));
    }

    /** Whether the write with this ID was ever executed; see {@link WriteIds}. */
    public boolean wasExecuted(Bytes writeId) {
        return executed.contains(writeId);
    }

    /** Returns the progress of the large write at the applied index. */
    public StagedParts staged(long index) {
        return StagedParts.of(state(Space.SYSTEM, SystemKeys.STAGED, index));
    }

    /** Returns the changes in the staged parts at the applied index. */
    public Stream<Change> stagedChanges(long index) {
        StagedParts staged = staged(index);
        return IntStream.range(staged.first(), staged.end())
                .mapToObj(number -> state(Space.SYSTEM, SystemKeys.ofPart(number), index)
                        .orElseThrow(() -> violation(
                                Invariant.LARGE_WRITES_ARE_ATOMIC,
                                "entry %d lacks a part of %s".formatted(index, staged))))
                .flatMap(part -> EntryCodecV1.decodeChanges(part.value().bytes()).stream());
    }

    /** Whether a large write is decided at the applied index, and has yet to change a matching key. */
    public boolean dividesWrite(long index, Predicate<Bytes> keys) {
        return staged(index).isDecided()
                && stagedChanges(index)
                        .flatMap(change -> change.clientKey().stream())
                        .anyMatch(keys);
    }

    /** Returns the log time at the applied index. */
    public long logTime(long index) {
        return at(index).map(Entry::logTimeMillis).orElse(Long.MIN_VALUE);
    }

    /** Returns the stored record at the applied index, even if it has expired. */
    public Optional<Record> state(Space space, Bytes key, long index) {
        return state(new StateKey(space, key), index);
    }

    public Optional<Record> state(StateKey stateKey, long index) {
        Map.Entry<Long, Optional<Record>> version = versions(stateKey).floorEntry(index);
        return version == null ? Optional.empty() : version.getValue();
    }

    /** Returns the record that a read at the index sees. */
    public Optional<Record> visible(Bytes key, long index) {
        return visible(key, index, logTime(index));
    }

    /** Returns the record as seen by the entry after {@code index}, which has the given log time. */
    public Optional<Record> visible(Bytes key, long index, long logTimeMillis) {
        return state(Space.KEYS, key, index).filter(record -> !record.expiredAt(logTimeMillis));
    }

    /** Whether the key was absent or expired at some index from {@code from} to the end of the log. */
    public boolean wasAbsent(Bytes key, long from) {
        NavigableMap<Long, Optional<Record>> all = versions(new StateKey(Space.KEYS, key));
        Long first = all.floorKey(from);
        if (first == null) {
            return true;
        }
        return all.tailMap(first, true).entrySet().stream().anyMatch(version -> {
            Long next = all.higherKey(version.getKey());
            long until = logTime(next == null ? last() : next);
            return version.getValue().filter(record -> !record.expiredAt(until)).isEmpty();
        });
    }

    /** Returns the versions of the key at indexes in {@code (from, to]}. */
    public NavigableMap<Long, Optional<Record>> versions(Bytes key, long from, long to) {
        return versions(new StateKey(Space.KEYS, key)).subMap(from, false, Math.max(from, to), true);
    }

    private NavigableMap<Long, Optional<Record>> versions(StateKey stateKey) {
        return versions.getOrDefault(stateKey, NO_VERSIONS);
    }

    public Violation violation(Invariant invariant, String what) {
        return new Violation(invariant, "partition " + partition + ": " + what);
    }
}

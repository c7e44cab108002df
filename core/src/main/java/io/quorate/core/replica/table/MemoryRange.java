package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.ScanRequest;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.StoredChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time view of a key range in the memtables, which a scan or a count merges with the store. Thread-safe.
 *
 * <p>The store must not be written between the creation of the view and the end of {@link #page}.
 */
public final class MemoryRange {
    /** No changes, so that a count sees only the store. */
    public static final MemoryRange NONE = empty(0);

    private static final int MAX_CHUNK = 1_024;

    /** A store that may end a chunk among deleted records; see {@link io.quorate.core.port.KeyValueStore#scan}. */
    public interface Scannable {
        RecordChunk scan(Bytes prefix, Bytes from, int limit);
    }

    private final long logTimeMillis;
    /** A copy of the active table's keys in the range, and then the unflushed tables, newest first. */
    private final List<MemTable> memTables;

    private final boolean hidesStore;
    private final Bytes pattern;

    /** @param hidesStore whether the store still holds a dropped replica's state */
    MemoryRange(long logTimeMillis, List<MemTable> memTables, boolean hidesStore, Bytes pattern) {
        this.logTimeMillis = logTimeMillis;
        this.memTables = memTables;
        this.hidesStore = hidesStore;
        this.pattern = pattern;
    }

    /** Returns a view whose pages have only the keys that match a Redis glob pattern, unless that is empty. */
    public MemoryRange matching(Bytes glob) {
        return new MemoryRange(logTimeMillis, memTables, hidesStore, glob);
    }

    /** Returns the view of a replica whose changes are all flushed. */
    public static MemoryRange empty(long logTimeMillis) {
        return new MemoryRange(logTimeMillis, List.of(), false, Bytes.EMPTY);
    }

    /** Whether the store alone has the state. */
    public boolean isEmpty() {
        return !hidesStore && memTables.stream().allMatch(MemTable::isEmpty);
    }

    /** Reads a key or a page from the memtables, or else from the store. The range must cover it. */
    public Optional<Record> read(Space space, Bytes key, BiFunction<Space, Bytes, Optional<Record>> store) {
        return switch (lookup(space, key)) {
            case Lookup.Found(Record record) -> Optional.of(record);
            case Lookup.Absent _ -> Optional.empty();
            case Lookup.NotInMemory _ -> store.apply(space, key);
        };
    }

    /** Looks up a key or a page. The range must cover it. */
    public Lookup lookup(Space space, Bytes key) {
        for (int index = 0; index < memTables.size(); index++) {
            Lookup known = memTables.get(index).get(space, key);
            if (known != null) {
                return known;
            }
        }
        return hidesStore ? Lookup.Absent.ABSENT : Lookup.NotInMemory.NOT_IN_MEMORY;
    }

    /** The keys whose records in the store are obsolete. */
    public KeyRanges cleared() {
        return memTables.stream()
                .map(MemTable::cleared)
                .reduce(hidesStore ? KeyRanges.ALL : KeyRanges.NONE, KeyRanges::union);
    }

    /**
     * The latest change of each client key. Applied to the store after {@link #cleared}, they give the same keys whichever
     * of the tables have been flushed meanwhile.
     */
    public Stream<StoredChange> changes() {
        return IntStream.range(0, memTables.size()).boxed().flatMap(this::latestIn);
    }

    private Stream<StoredChange> latestIn(int index) {
        MemTable table = memTables.get(index);
        List<MemTable> newer = memTables.subList(0, index);
        return Arrays.stream(table.of(Space.KEYS).sorted())
                .mapToObj(handle -> table.change(Space.KEYS, handle))
                .filter(change -> !isSuperseded(change.key(), newer));
    }

    private static boolean isSuperseded(Bytes key, List<MemTable> newer) {
        for (MemTable table : newer) {
            if (table.get(Space.KEYS, key) != null) {
                return true;
            }
        }
        return false;
    }

    /** Reads a page, by merging the memtables and the store. The range must cover the request. */
    public ScannedPage page(ScanRequest request, Scannable store) {
        PageBuilder page = new PageBuilder(request, pattern, logTimeMillis);
        List<Source> sources = new ArrayList<>();
        KeyRanges hidden = KeyRanges.NONE;
        for (MemTable memTable : memTables) {
            sources.add(new Source(request, hidden));
            hidden = hidden.union(memTable.cleared());
        }
        Source stored = new Source(request, hidesStore ? KeyRanges.ALL : hidden);
        sources.add(stored);
        for (Source first = first(sources); first != null; first = first(sources)) {
            Bytes key = first.position();
            Map.Entry<Bytes, Lookup> entry = first.buffered.peekFirst();
            if (entry != null) {
                if (page.endsBefore(key, entry.getValue())) {
                    return page.build(Optional.of(key));
                }
                page.examine(key, entry.getValue());
                for (int index = 0; index < sources.size(); index++) {
                    sources.get(index).pass(key);
                }
            } else if (first != stored) {
                first.read(memTables.get(sources.indexOf(first)));
            } else if (page.isFullOfTombstones()) {
                return page.build(Optional.of(key));
            } else {
                page.crossed(stored.read(store));
            }
        }
        return page.build(Optional.empty());
    }

    /** Returns the source with the least position; among equals, one that has to be read, or else the newest. */
    private static @Nullable Source first(List<Source> sources) {
        Source first = null;
        for (int index = 0; index < sources.size(); index++) {
            Source source = sources.get(index);
            if (!source.hasEnded()) {
                int order = first == null ? -1 : source.position().compareTo(first.position());
                first = order < 0 || (order == 0 && source.buffered.isEmpty()) ? source : first;
            }
        }
        return first;
    }

    /** The keys of a memtable or of the store, read in chunks. Chunks grow, because deleted keys do not fill a page. */
    private static final class Source {
        private final Bytes prefix;

        /** The keys that a newer table has cleared. */
        private final KeyRanges hidden;

        private final Deque<Map.Entry<Bytes, Lookup>> buffered = new ArrayDeque<>();
        private Optional<Bytes> next = Optional.empty();
        private int chunkKeys;

        Source(ScanRequest request, KeyRanges hidden) {
            this.prefix = request.prefix();
            this.hidden = hidden;
            this.chunkKeys = Math.min(MAX_CHUNK, request.limit() + 1);
            continueAt(Optional.of(request.start()));
        }

        boolean hasEnded() {
            return buffered.isEmpty() && next.isEmpty();
        }

        /** The next key, or a lower bound of it if none is buffered. */
        Bytes position() {
            return buffered.isEmpty() ? next.orElseThrow() : buffered.getFirst().getKey();
        }

        void pass(Bytes key) {
            if (!buffered.isEmpty() && buffered.getFirst().getKey().equals(key)) {
                buffered.removeFirst();
            }
        }

        void read(MemTable memTable) {
            endChunk(memTable.keysFrom(prefix, next.orElseThrow(), chunkKeys, this::add));
        }

        /** Returns how many tombstones the store has crossed. */
        int read(Scannable store) {
            RecordChunk chunk = store.scan(prefix, next.orElseThrow(), chunkKeys);
            for (KeyedRecord each : chunk.records()) {
                add(each.key(), new Lookup.Found(each.record()));
            }
            endChunk(chunk.next());
            return chunk.tombstones();
        }

        private void add(Bytes key, Lookup state) {
            if (hidden.isEmpty() || !hidden.contains(key)) {
                buffered.addLast(Map.entry(key, state));
            }
        }

        private void endChunk(Optional<Bytes> from) {
            continueAt(from);
            chunkKeys = Math.min(MAX_CHUNK, 2 * chunkKeys);
        }

        private void continueAt(Optional<Bytes> from) {
            next = from.flatMap(hidden::skip).filter(key -> key.startsWith(prefix));
        }
    }
}

package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The key versions in the leader's uncommitted entries. Conditions are evaluated against them before the applied state.
 *
 * <p>By the time an entry is applied, its versions have left the CPU's cache. So they are not removed one by one, but stay
 * until their whole <em>generation</em> of consecutive entries is applied. Until then, they equal the applied state.
 */
public final class UncommittedTail {
    /** The position of a change that no later one may replace. */
    public static final int FINAL = -1;

    private record Version(long index, int position, Lookup state) {}

    private static final class Generation {
        private final Map<Bytes, Version> keys = new HashMap<>();
        private final Map<Bytes, Version> ids = new HashMap<>();
        private final Map<Bytes, Version> pages;

        /** 0 while it is empty. */
        private long lastIndex;

        Generation(int expectedPages) {
            pages = HashMap.newHashMap(expectedPages);
        }

        Map<Bytes, Version> of(Space space) {
            return switch (space) {
                case KEYS -> keys;
                case PAGES -> pages;
                case SYSTEM -> ids;
            };
        }
    }

    private Generation newer = new Generation(0);
    private Generation older = new Generation(0);
    private long appliedIndex;
    private int idempotencyRecords;

    /** The uncommitted clears, oldest first. */
    private final Deque<KeyRanges> clears = new ArrayDeque<>();

    /** @param position that of the change in its entry, or {@link #FINAL} */
    public void add(long index, int position, Change change) {
        if (index > newer.lastIndex && newer.lastIndex > 0 && older.lastIndex == 0) {
            older = newer;
            newer = new Generation(older.pages.size());
        }
        newer.lastIndex = index;
        idempotencyRecords += idempotencyRecords(change);
        switch (change) {
            case Change.Put put -> put(Space.KEYS, put.key(), index, position, put.record());
            case Change.Delete delete -> put(Space.KEYS, delete.key(), index, position, null);
            case Change.PutPage put -> put(Space.PAGES, put.key(), index, position, put.record());
            case Change.DeletePage delete -> put(Space.PAGES, delete.key(), index, position, null);
            case Change.Expire expire -> put(expire.space(), expire.key(), index, position, null);
            case Change.RecordOutcome put -> put(Space.SYSTEM, put.id(), index, position, put.record());
            case Change.PutSystem put -> put(Space.SYSTEM, put.id(), index, position, put.record());
            case Change.Clear(KeyRanges cleared) -> {
                for (Generation generation : List.of(older, newer)) {
                    generation.keys.keySet().removeIf(cleared::contains);
                    generation.pages.keySet().removeIf(cleared::contains);
                }
                clears.addLast(cleared);
            }
            case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
        }
    }

    private void put(Space space, Bytes key, long index, int position, @Nullable Record record) {
        Lookup state = record == null ? Lookup.Absent.ABSENT : new Lookup.Found(record);
        newer.of(space).put(key, new Version(index, position, state));
    }

    /** Notes that the applied state has the entry's versions. */
    public void applied(Entry entry) {
        appliedIndex = entry.index();
        if (entry.plain() == null) {
            for (Change change : entry.changes()) {
                idempotencyRecords -= idempotencyRecords(change);
                if (change instanceof Change.Clear) {
                    clears.removeFirst();
                }
            }
        }
        if (older.lastIndex == appliedIndex) {
            older = new Generation(0);
        } else if (newer.lastIndex == appliedIndex) {
            newer = new Generation(newer.pages.size());
        }
    }

    private static int idempotencyRecords(Change change) {
        return switch (change) {
            case Change.RecordOutcome _ -> 1;
            case Change.Expire expire -> SystemKeys.isCounted(expire.space(), expire.key()) ? -1 : 0;
            default -> 0;
        };
    }

    /** Returns the net number of idempotency keys and sessions that the tail adds. */
    public int idempotencyRecords() {
        return idempotencyRecords;
    }

    private boolean isCleared(Bytes key) {
        return !clears.isEmpty() && clears.stream().anyMatch(cleared -> cleared.contains(key));
    }

    private @Nullable Version latest(Space space, Bytes key) {
        Version version = newer.lastIndex == 0 ? null : newer.of(space).get(key);
        return version != null || older.lastIndex == 0
                ? version
                : older.of(space).get(key);
    }

    /** Whether the key's latest version is in the entry with this index. */
    public boolean isChangedBy(long index, Space space, Bytes key) {
        Version version = latest(space, key);
        return version != null && version.index() == index;
    }

    /** Returns the position of the key's change in the last entry, which has this index; {@link #FINAL} if there is none. */
    public int position(long index, Space space, Bytes key) {
        Version version = newer.of(space).get(key);
        return version != null && version.index() == index ? version.position() : FINAL;
    }

    public boolean isUncommitted(Space space, Bytes key) {
        Version version = latest(space, key);
        return version == null ? space.isClientData() && isCleared(key) : version.index() > appliedIndex;
    }

    public Lookup lookup(Space space, Bytes key) {
        Version version = latest(space, key);
        if (version == null) {
            return space.isClientData() && isCleared(key) ? Lookup.Absent.ABSENT : Lookup.NotInMemory.NOT_IN_MEMORY;
        }
        return version.state();
    }
}

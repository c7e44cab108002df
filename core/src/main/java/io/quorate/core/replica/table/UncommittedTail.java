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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The key versions in the leader's uncommitted entries. Conditions are evaluated against them before the applied state.
 */
public final class UncommittedTail {
    private record Version(long index, @Nullable Record record) {}

    private final Map<Bytes, Version> keys = new HashMap<>();
    private final Map<Bytes, Version> ids = new HashMap<>();
    private final Map<Bytes, Version> pages = new HashMap<>();
    private int idempotencyRecords;

    /** The uncommitted clears, oldest first. */
    private final Deque<KeyRanges> clears = new ArrayDeque<>();

    public void add(long index, Change change) {
        idempotencyRecords += idempotencyRecords(change);
        switch (change) {
            case Change.Put put -> put(Space.KEYS, put.key(), index, put.record());
            case Change.Delete delete -> put(Space.KEYS, delete.key(), index, null);
            case Change.PutPage put -> put(Space.PAGES, put.key(), index, put.record());
            case Change.DeletePage delete -> put(Space.PAGES, delete.key(), index, null);
            case Change.Expire expire -> put(expire.space(), expire.key(), index, null);
            case Change.RecordOutcome recorded -> put(Space.SYSTEM, recorded.id(), index, recorded.record());
            case Change.PutSystem renew -> put(Space.SYSTEM, renew.id(), index, renew.record());
            case Change.Clear(KeyRanges cleared) -> {
                keys.keySet().removeIf(cleared::contains);
                pages.keySet().removeIf(cleared::contains);
                clears.addLast(cleared);
            }
            case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
        }
    }

    private Map<Bytes, Version> versions(Space space) {
        return switch (space) {
            case KEYS -> keys;
            case PAGES -> pages;
            case SYSTEM -> ids;
        };
    }

    private void put(Space space, Bytes key, long index, @Nullable Record record) {
        versions(space).put(key, new Version(index, record));
    }

    /** Removes the entry's versions, which the applied state now has. */
    public void applied(Entry entry) {
        for (Change change : entry.changes()) {
            idempotencyRecords -= idempotencyRecords(change);
            switch (change) {
                case Change.Put put -> remove(Space.KEYS, put.key(), entry.index());
                case Change.Delete delete -> remove(Space.KEYS, delete.key(), entry.index());
                case Change.PutPage put -> remove(Space.PAGES, put.key(), entry.index());
                case Change.DeletePage delete -> remove(Space.PAGES, delete.key(), entry.index());
                case Change.Expire expire -> remove(expire.space(), expire.key(), entry.index());
                case Change.RecordOutcome recorded -> remove(Space.SYSTEM, recorded.id(), entry.index());
                case Change.PutSystem renew -> remove(Space.SYSTEM, renew.id(), entry.index());
                case Change.Clear _ -> clears.removeFirst();
                case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
            }
        }
    }

    private void remove(Space space, Bytes key, long index) {
        Version version = versions(space).get(key);
        if (version != null && version.index() == index) {
            versions(space).remove(key);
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

    /** Whether the key's latest version is in the entry with this index. */
    public boolean isChangedBy(long index, Space space, Bytes key) {
        Version version = versions(space).get(key);
        return version != null && version.index() == index;
    }

    public Lookup lookup(Space space, Bytes key) {
        Version version = versions(space).isEmpty() ? null : versions(space).get(key);
        if (version == null) {
            return space.isClientData() && isCleared(key) ? Lookup.Absent.ABSENT : Lookup.NotInMemory.NOT_IN_MEMORY;
        }
        return version.record == null ? Lookup.Absent.ABSENT : new Lookup.Found(version.record);
    }
}

package io.quorate.storage.store.json;

import io.quorate.api.Record;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.Expiries.Due;
import io.quorate.storage.store.SpaceKey;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** An in-memory index of a replica's records by expiry time. Not thread-safe. */
final class ExpiryIndex {
    private final Map<SpaceKey, Due> byKey = new HashMap<>();
    private final NavigableSet<Due> byTime = new TreeSet<>();

    /** Sets or clears the expiry time of a record. */
    void put(SpaceKey at, Record record) {
        remove(at);
        if (FieldTimes.dueMillis(record) != Record.NEVER) {
            Due due = Due.of(at.space(), at.key(), record);
            byKey.put(at, due);
            byTime.add(due);
        }
    }

    void remove(SpaceKey at) {
        Due due = byKey.remove(at);
        if (due != null) {
            byTime.remove(due);
        }
    }

    Expiries expired(long fromMillis, long logTimeMillis, int limit) {
        return Expiries.first(byTime, fromMillis, logTimeMillis, limit);
    }
}

package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.PartitionView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Counts the keys with the prefixes of an index, a few pages ahead of its build at a time. Not thread-safe. */
final class CoveredKeys {
    /** Listing a page takes a small part of the time that indexing it does. */
    private static final int PAGES_PER_STEP = 16;

    private final Database database;
    private final Deque<Bytes> left;
    private final boolean coversAll;
    private Optional<Bytes> from = Optional.empty();
    private long counted;

    /** @param prefixes of names */
    CoveredKeys(Database database, List<Bytes> prefixes) {
        this.database = database;
        this.coversAll = prefixes.contains(Bytes.EMPTY);
        this.left = new ArrayDeque<>(coversAll ? List.of() : prefixes);
    }

    void advance(SearchEngine.Snapshot snapshot) {
        for (int pages = 0; pages < PAGES_PER_STEP && !left.isEmpty(); pages++) {
            Bytes prefix = database.storedPrefix(left.getFirst());
            PartitionView.Page page = snapshot.list(prefix, from.orElse(prefix));
            counted += page.keys().size();
            from = page.next();
            if (from.isEmpty()) {
                left.removeFirst();
            }
        }
    }

    /** Until the count is complete, all keys of the database stand in for it. */
    long estimate(SearchEngine.Snapshot snapshot) {
        return left.isEmpty() && !coversAll ? counted : Math.max(counted, snapshot.countKeys(database));
    }
}

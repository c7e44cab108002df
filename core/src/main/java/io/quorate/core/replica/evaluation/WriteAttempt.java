package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Space;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.table.Lookup;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A write that the leader has received but not yet evaluated. */
public final class WriteAttempt {
    public final Origin origin;
    public final WriteRequest request;
    final long arrivedNanos;
    public final long deadlineNanos;
    private final Map<Bytes, Lookup> keys = new TreeMap<>();
    private Lookup idempotencyRecord = Lookup.NotInMemory.NOT_IN_MEMORY;

    public WriteAttempt(Origin origin, WriteRequest request, long arrivedNanos, long deadlineNanos) {
        this.origin = origin;
        this.request = request;
        this.arrivedNanos = arrivedNanos;
        this.deadlineNanos = deadlineNanos;
    }

    /** Records the result of a load from the store. */
    public void loaded(Space space, Bytes key, Optional<Record> record) {
        observed(space, key, record.<Lookup>map(Lookup.Found::new).orElse(Lookup.Absent.ABSENT));
    }

    /** Records a key's state in memory, which is newer than a loaded one and may be flushed and evicted soon. */
    public void observed(Space space, Bytes key, Lookup found) {
        switch (space) {
            case KEYS -> keys.put(key, found);
            case IDEMPOTENCY -> idempotencyRecord = found;
            case PAGES -> throw new IllegalArgumentException("only Redis commands read pages");
        }
    }

    /** Returns the last observed state of one of the write's keys. */
    public Lookup known(Space space, Bytes key) {
        return switch (space) {
            case KEYS -> keys.getOrDefault(key, Lookup.NotInMemory.NOT_IN_MEMORY);
            case IDEMPOTENCY -> idempotencyRecord;
            case PAGES -> Lookup.NotInMemory.NOT_IN_MEMORY;
        };
    }
}

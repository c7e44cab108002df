package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Space;
import io.quorate.core.replica.evaluation.RemoteKeys;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.table.Lookup;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A write that the leader has received but not yet evaluated. */
final class WriteAttempt {
    final Origin origin;
    final WriteRequest request;

    final long deadlineNanos;

    /** Set if the keys are in several partitions. */
    final @Nullable Transaction transaction;

    /** Whether the write is queued for a load or for its locks. */
    boolean isWaiting;

    private final Map<Bytes, Lookup> keys = new TreeMap<>();
    private Lookup idempotencyRecord = Lookup.NotInMemory.NOT_IN_MEMORY;

    WriteAttempt(Origin origin, WriteRequest request, long deadlineNanos, @Nullable Transaction transaction) {
        this.origin = origin;
        this.request = request;
        this.transaction = transaction;
        this.deadlineNanos = deadlineNanos;
    }

    /** Records the result of a load from the store. */
    void loaded(Space space, Bytes key, Optional<Record> record) {
        observed(space, key, record.<Lookup>map(Lookup.Found::new).orElse(Lookup.Absent.ABSENT));
    }

    /** Records a key's state in memory, which is newer than a loaded one and may be flushed and evicted soon. */
    void observed(Space space, Bytes key, Lookup found) {
        switch (space) {
            case KEYS -> keys.put(key, found);
            case IDEMPOTENCY -> idempotencyRecord = found;
            case PAGES -> throw new IllegalArgumentException("only Redis commands read pages");
        }
    }

    /** Returns the last observed state of one of the write's keys. */
    Lookup known(Space space, Bytes key) {
        return switch (space) {
            case KEYS -> keys.getOrDefault(key, Lookup.NotInMemory.NOT_IN_MEMORY);
            case IDEMPOTENCY -> idempotencyRecord;
            case PAGES -> Lookup.NotInMemory.NOT_IN_MEMORY;
        };
    }

    /** Returns a copy that knows no key, for a wait during which no load keeps later changes in memory. */
    WriteAttempt withoutLoaded() {
        isWaiting = true;
        return new WriteAttempt(origin, request, deadlineNanos, transaction);
    }

    RemoteKeys remote() {
        return transaction == null ? RemoteKeys.NONE : transaction.remote();
    }
}

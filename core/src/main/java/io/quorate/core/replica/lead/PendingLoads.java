package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes that wait for a key to be loaded from the store, in arrival order per key.
 *
 * <p>A loaded record is current unless memory has the key: later changes stay in memory, because flushes issued after a
 * load wait for it. A write that needs several loads rechecks memory for all its keys after each one.
 */
final class PendingLoads {
    private record StoreKey(Space space, Bytes key) {}

    private final Replica replica;
    private final Consumer<WriteAttempt> resume;
    private final Map<StoreKey, Deque<WriteAttempt>> waiting = new LinkedHashMap<>();

    /** @param resume continues a write after a load */
    PendingLoads(Replica replica, Consumer<WriteAttempt> resume) {
        this.replica = replica;
        this.resume = resume;
    }

    boolean isInFlight(Space space, Bytes key) {
        return waiting.containsKey(new StoreKey(space, key));
    }

    /** Queues the write until the key is loaded. */
    void await(Space space, Bytes key, WriteAttempt attempt) {
        attempt.isWaiting = true;
        StoreKey storeKey = new StoreKey(space, key);
        Deque<WriteAttempt> queue = waiting.get(storeKey);
        if (queue != null) {
            queue.addLast(attempt);
            return;
        }
        waiting.put(storeKey, new ArrayDeque<>(List.of(attempt)));
        replica.storeReads().load(space, key, record -> loaded(storeKey, record), () -> loadFailed(storeKey));
    }

    private void loaded(StoreKey storeKey, Optional<Record> record) {
        Deque<WriteAttempt> queue = waiting.remove(storeKey);
        if (queue != null) {
            queue.forEach(attempt -> attempt.loaded(storeKey.space(), storeKey.key(), record));
            queue.forEach(resume);
        }
    }

    private void loadFailed(StoreKey storeKey) {
        Deque<WriteAttempt> queue = waiting.remove(storeKey);
        if (queue != null) {
            notLeader(queue);
        }
    }

    /** Returns all waiting writes to their gateways; none of them is in a log. */
    void stepDown() {
        waiting.values().forEach(this::notLeader);
        waiting.clear();
    }

    private void notLeader(Deque<WriteAttempt> queue) {
        for (WriteAttempt attempt : queue) {
            replica.responder().notLeader(attempt.origin, replica.term());
            if (attempt.transaction != null) {
                attempt.transaction.end();
            }
        }
    }
}

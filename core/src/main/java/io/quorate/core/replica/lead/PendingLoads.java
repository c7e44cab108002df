package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.replica.evaluation.WriteAttempt;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes that wait for what only the store knows. Those on one key wait in the order in which they came.
 *
 * <p>While a load is under way, what it finds stays true of every key that memory does not have: later changes are in
 * memory, because no flush issued after the load is carried out before it ends. A write that needs several loads looks
 * at memory again, for all of its keys, each time one of them ends.
 */
final class PendingLoads {
    private record StoreKey(Space space, Bytes key) {}

    private final Replica replica;
    private final Consumer<WriteAttempt> resume;
    private final Map<StoreKey, Deque<WriteAttempt>> waiting = new LinkedHashMap<>();

    /** @param resume continues a write when more is known */
    PendingLoads(Replica replica, Consumer<WriteAttempt> resume) {
        this.replica = replica;
        this.resume = resume;
    }

    boolean isInFlight(Space space, Bytes key) {
        return waiting.containsKey(new StoreKey(space, key));
    }

    /** Has the write wait until the key is loaded, behind those that already wait for it. */
    void await(Space space, Bytes key, WriteAttempt attempt) {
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

    /** Hands back all waiting writes; none of them is in a log. */
    void stepDown() {
        waiting.values().forEach(this::notLeader);
        waiting.clear();
    }

    private void notLeader(Deque<WriteAttempt> queue) {
        queue.forEach(attempt -> replica.responder().notLeader(attempt.origin, replica.term()));
    }
}

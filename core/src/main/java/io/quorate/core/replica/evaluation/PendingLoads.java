package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The records that a leader's requests wait for. Requests for one record share its load, and continue in arrival order.
 *
 * <p>A loaded record is current unless memory has the key: later changes stay in memory, because flushes issued after a
 * load wait for it.
 */
public final class PendingLoads implements LeaderComponent {
    public record StoreKey(Space space, Bytes key) {}

    private record Waiter(Consumer<Optional<Record>> onLoaded, Runnable onFailed) {}

    private final Replica replica;
    private final Map<StoreKey, List<Waiter>> waiting = new LinkedHashMap<>();
    private long lastRecordBytes;

    public PendingLoads(Replica replica) {
        this.replica = replica;
    }

    public boolean isInFlight(Space space, Bytes key) {
        return !waiting.isEmpty() && waiting.containsKey(new StoreKey(space, key));
    }

    /** The size of the record that was loaded last, as an estimate for the next. */
    public long lastRecordBytes() {
        return lastRecordBytes;
    }

    /** @param onFailed called instead if the record is unreadable, the replica is dropped or the term ends */
    public void load(StoreKey at, Consumer<Optional<Record>> onLoaded, Runnable onFailed) {
        List<Waiter> waiters = waiting.computeIfAbsent(at, _ -> new ArrayList<>(1));
        waiters.add(new Waiter(onLoaded, onFailed));
        if (waiters.size() == 1) {
            replica.storeReads.load(
                    at.space(),
                    at.key(),
                    record -> {
                        lastRecordBytes = record.map(Record::bytes).orElse(0L);
                        take(at).forEach(each -> each.onLoaded().accept(record));
                    },
                    () -> fail(at));
        }
    }

    private void fail(StoreKey at) {
        take(at).forEach(each -> each.onFailed().run());
    }

    private List<Waiter> take(StoreKey at) {
        return Objects.requireNonNullElse(waiting.remove(at), List.of());
    }

    @Override
    public void stepDown() {
        List.copyOf(waiting.keySet()).forEach(this::fail);
    }
}

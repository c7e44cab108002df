package io.quorate.core.replica.lead;

import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.Space;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.wire.RunCodecV1;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A partition's value of {@code notify-keyspace-events}. It is a record in the replicated state, so it is durable and
 * ordered with the writes that it applies to. A leader reads it once in its term, because nobody else changes it.
 */
final class NotificationSetting {

    private final LeaderContext leader;

    private final Batch batch;
    private @Nullable KeyspaceEvents current;

    NotificationSetting(LeaderContext leader) {
        this.leader = leader;

        this.batch = leader.batch();
    }

    /** Returns the setting. If it must be loaded first, the view has a miss and the result is invalid. */
    KeyspaceEvents read(RunView view) {
        if (current == null) {
            Optional<Record> stored = view.read(Space.IDEMPOTENCY, IdempotencyIds.NOTIFICATIONS);
            if (view.hasMisses()) {
                return KeyspaceEvents.NONE;
            }
            current = stored.map(
                            record -> RunCodecV1.decodeEvents(record.value().bytes()))
                    .orElse(KeyspaceEvents.NONE);
        }
        return current;
    }

    boolean mayBeEnabled() {
        return current == null || !current.flags().isEmpty();
    }

    /** Returns the setting; or loads it, returns empty and calls back, also if the load fails. */
    Optional<KeyspaceEvents> readOrLoad(Runnable callback) {

        RunView view = new RunView(leader);
        KeyspaceEvents events = read(view);
        if (!view.hasMisses()) {
            return Optional.of(events);
        }
        view.load(
                () -> {
                    read(view);
                    callback.run();
                },
                callback);
        return Optional.empty();
    }

    /** Logs the setting unless a later one is stored; returns the entry that must be committed for either. */
    long update(KeyspaceEvents events) {
        if (events.supersedes(Objects.requireNonNull(current))) {
            batch.makeRoomFor(List.of(), Optional.of(IdempotencyIds.NOTIFICATIONS));
            Value value = Value.raw(RunCodecV1.encode(events), "");
            batch.add(new Change.RenewSession(
                    IdempotencyIds.NOTIFICATIONS,
                    Record.of(value, batch.revision(), batch.logTimeMillis(), Record.NEVER)));
            current = events;
        }
        return batch.lastAssignedIndex();
    }
}

package io.quorate.core.replica.lead.redis;

import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.wire.PubSubCodecV1;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A partition's value of {@code notify-keyspace-events}. It is a record in the replicated state, so it is durable and
 * ordered with the writes that it applies to. A leader reads it once in its term, because nobody else changes it.
 */
public final class NotificationSetting {

    private final LeaderContext leader;

    private final OpenEntry openEntry;
    private @Nullable KeyspaceEvents current;

    public NotificationSetting(LeaderContext leader) {
        this.leader = leader;

        this.openEntry = leader.openEntry();
    }

    /** Returns the setting. If it must be loaded first, the view has a miss and the result is invalid. */
    KeyspaceEvents read(RequestView view) {
        if (current == null) {
            Optional<Record> stored = view.read(Space.SYSTEM, SystemKeys.NOTIFICATIONS);
            if (view.hasMisses()) {
                return KeyspaceEvents.NONE;
            }
            current = stored.map(
                            record -> PubSubCodecV1.EVENTS.decode(record.value().bytes()))
                    .orElse(KeyspaceEvents.NONE);
        }
        return current;
    }

    boolean mayBeEnabled() {
        return current == null || !current.flags().isEmpty();
    }

    /** Returns the setting; or loads it, returns empty and calls back, also if the load fails. */
    public Optional<KeyspaceEvents> readOrLoad(Runnable callback) {

        RequestView view = new RequestView(leader);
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
            openEntry.makeRoomFor(List.of(), Optional.of(SystemKeys.NOTIFICATIONS));
            openEntry.putSystem(SystemKeys.NOTIFICATIONS, PubSubCodecV1.EVENTS.encode(events), Record.NEVER);
            current = events;
        }
        return openEntry.lastAssignedIndex();
    }
}

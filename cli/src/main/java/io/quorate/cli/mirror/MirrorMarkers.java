package io.quorate.cli.mirror;

import io.quorate.api.Bytes;
import io.quorate.cli.client.DatabaseMarker;
import io.quorate.cli.client.DatabaseMarker.State;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.core.redis.Databases;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Copies the marker of a Redis database ahead of its keys. Keys are replicated in any order, and the marker may be
 * outside the mirrored prefix. It is looked up for every write, because it can be deleted at any time. Thread-safe.
 */
final class MirrorMarkers implements Reconciler.Preparation {
    private final ClusterSite from;
    private final ClusterSite to;
    private final Bytes prefix;
    private final Consumer<String> notes;
    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    /** The markers that cannot be copied for lack of permission, which is not tried again. */
    private final Set<DatabaseMarker> forbidden = ConcurrentHashMap.newKeySet();

    MirrorMarkers(ClusterSite from, ClusterSite to, Bytes prefix, Consumer<String> notes) {
        this.from = from;
        this.to = to;
        this.prefix = prefix;
        this.notes = notes;
    }

    @Override
    public void beforeWriting(Side target, List<Bytes> keys) throws RequestFailedException {
        for (int database :
                keys.stream().map(Databases::of).filter(n -> n > 0).distinct().toList()) {
            DatabaseMarker copy = new DatabaseMarker(target.pick(from, to).client(), database);
            if (!forbidden.contains(copy) && copy.find().isEmpty()) {
                mark(new DatabaseMarker(target.pick(to, from).client(), database), copy);
            }
        }
    }

    private void mark(DatabaseMarker original, DatabaseMarker copy) throws RequestFailedException {
        State state = original.state();
        if (state == State.MARKED) {
            state = copy.state();
            state = state == State.EMPTY ? copy.write() : state;
        } else if (state != State.FORBIDDEN) {
            return;
        }
        if (state == State.FORBIDDEN) {
            forbidden.add(copy);
        }
        if (state == State.UNMARKED && copy.key().startsWith(prefix)) {
            warn("Warning: the destination has keys with the prefix " + copy.key() + " in Redis database 0. The"
                    + " mirrored marker moves them into database " + copy.database() + ".");
        } else {
            copy.warning(state).ifPresent(this::warn);
        }
    }

    private void warn(String warning) {
        if (printed.add(warning)) {
            notes.accept(warning);
        }
    }
}

package io.quorate.core.replica.state;

import io.quorate.api.Outcome;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.log.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Writes that were in the log when their leader stopped leading.
 *
 * <p>Their fate is known as soon as an entry at their index is applied. If it is the same entry, the write was applied;
 * if it is another, the write never will be. If the write was applied before its key had been looked up, nobody knows
 * any more whether it replaced something. It is then answered as unknown, because a wrong answer would be worse.
 */
public final class OrphanedWrites {
    public static final Outcome UNKNOWN =
            new Outcome.Unknown("the leader was replaced; the write may or may not have been applied");

    private record Orphan(PendingWrite write, Configuration configuration) {}

    private final Responder responder;
    private final TreeMap<Long, List<Orphan>> byIndex = new TreeMap<>();

    OrphanedWrites(Responder responder) {
        this.responder = responder;
    }

    public void add(PendingWrite write, Configuration configuration) {
        byIndex.computeIfAbsent(write.revision.index(), _ -> new ArrayList<>()).add(new Orphan(write, configuration));
    }

    void applied(Entry entry) {
        List<Orphan> resolved = byIndex.remove(entry.index());
        if (resolved != null) {
            resolved.forEach(orphan -> resolve(orphan, entry));
        }
    }

    private void resolve(Orphan orphan, Entry entry) {
        PendingWrite write = orphan.write();
        if (entry.term() == write.revision.term()) {
            responder.written(write.origin, applied(orphan, write));
        } else {
            responder.notLeader(write.origin, entry.term());
        }
    }

    private static Outcome applied(Orphan orphan, PendingWrite write) {
        if (write.existed == null) {
            return UNKNOWN;
        }
        Configuration configuration = orphan.configuration();
        return write.outcome(
                configuration.writeQuorum(), configuration.members().size(), configuration.writeQuorum());
    }

    /** A snapshot skipped these indexes, so this replica cannot know what became of the writes there. */
    void skippedThrough(long index) {
        var skipped = byIndex.headMap(index, true);
        skipped.values().forEach(list -> list.forEach(orphan -> responder.written(orphan.write().origin, UNKNOWN)));
        skipped.clear();
    }
}

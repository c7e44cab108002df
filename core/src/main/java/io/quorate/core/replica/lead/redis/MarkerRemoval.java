package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.table.Lookup;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes the {@linkplain InternalRecord#MARKER markers} of a partition, once in a term with feature level 8. No client sees
 * them, so whatever fails is left to the next leader.
 */
public final class MarkerRemoval {
    private static final long TIMEOUT_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    private final LeaderContext leader;
    private boolean hasRun;

    public MarkerRemoval(LeaderContext leader) {
        this.leader = leader;
    }

    public void tick() {
        WorkerContext context = leader.worker();
        if (hasRun
                || context.level() < FeatureLevel.V0_7
                || context.partitioning().isEmpty()) {
            return;
        }
        hasRun = true;
        Partitioning partitioning = leader.partitioning();
        int partition = leader.replica().partition;
        List<Bytes> words = new ArrayList<>(List.of(Bytes.utf8(InternalCommands.UNMARK)));
        Database.UNSHARDED.stream()
                .map(InternalRecord.MARKER::in)
                .filter(marker -> partitioning.of(marker) == partition && mayExist(marker))
                .forEach(words::add);
        if (words.size() > 1) {
            var batch = RedisBatch.of(partition, partitioning.partitions(), true, List.of(new Arguments(words)));
            context.calls.send(batch, context.nanos() + TIMEOUT_NANOS, _ -> {});
        }
    }

    private boolean mayExist(Bytes marker) {
        return switch (leader.openEntry().lookup(Space.KEYS, marker)) {
            case Lookup.Found _ -> true;
            case Lookup.Absent _ -> false;
            case Lookup.NotInMemory _ ->
                leader.worker().redis().mayStore(leader.replica().partition, Space.KEYS, marker);
        };
    }
}

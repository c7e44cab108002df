package io.quorate.core.replica.resource;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.HealthReport.PartitionLoad;
import io.quorate.core.redis.RedisBatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the commands that a worker's leaders receive. */
public final class LoadCounter {
    private static final class Count {
        private long commands;
        private final BitSet databases = new BitSet();
    }

    private final Map<Integer, Count> counts = new LinkedHashMap<>();

    public void add(int partition, ClientRequest request) {
        Count count = counts.computeIfAbsent(partition, _ -> new Count());
        if (request instanceof ClientRequest.Redis(RedisBatch batch)) {
            count.commands += batch.atomicCommands().size();
            if (!batch.database().isSharded()) {
                count.databases.set(batch.database().code());
            }
        } else {
            count.commands++;
        }
    }

    /** Returns the rates since the last call, which was so long ago. */
    public List<PartitionLoad> take(long millis) {
        List<PartitionLoad> loads = new ArrayList<>();
        counts.forEach((partition, count) -> loads.add(new PartitionLoad(
                partition,
                count.commands * 1_000 / millis,
                count.databases.stream().boxed().toList())));
        counts.clear();
        return loads;
    }
}

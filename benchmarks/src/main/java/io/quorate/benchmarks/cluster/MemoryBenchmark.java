package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.CollectionType;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.ResourceUsage;
import io.quorate.benchmarks.stores.StoreKind;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/** Writes and verifies collections that are larger than the memory of a worker. */
public final class MemoryBenchmark {
    /** Every worker holds a replica of every collection. */
    private static final int WORKERS = 3;

    /** The smallest {@code MEMORY} allowed. */
    private static final int MEMORY_MEBI = 16;

    /** Small enough to be stored in the pages of the tree. */
    private static final int ELEMENT_BYTES = 400;

    private MemoryBenchmark() {}

    /**
     * @param multiple the size of each collection's elements, divided by {@code MEMORY}
     * @throws IllegalStateException if a node exits or an element is wrong
     */
    public static void run(Workspace workspace, double multiple, Consumer<String> results) {
        int count = (int) Math.ceil(multiple * (MEMORY_MEBI << 20) / ELEMENT_BYTES);
        Content content = new Content(ELEMENT_BYTES);
        try (QuorateStore cluster = new QuorateStore(
                        workspace, WORKERS, StoreKind.PROCESSES, "--memory=%dMiB".formatted(MEMORY_MEBI));
                Jedis redis = cluster.connect()) {
            List<ProcessHandle> nodes = cluster.processes();
            for (CollectionType type : CollectionType.values()) {
                long startNanos = System.nanoTime();
                type.fill(redis, type.toString(), count, content);
                long writtenNanos = System.nanoTime();
                type.verify(redis, type.toString(), count, content);
                results.accept(String.format(
                        Locale.ROOT,
                        "%-6s %,d elements of %d bytes, %.1f times MEMORY=%dMiB: written in %.1f s, verified in %.1f s",
                        type,
                        count,
                        ELEMENT_BYTES,
                        multiple,
                        MEMORY_MEBI,
                        (writtenNanos - startNanos) / 1e9,
                        (System.nanoTime() - writtenNanos) / 1e9));
                if (!nodes.stream().allMatch(ProcessHandle::isAlive)) {
                    throw new IllegalStateException("A node exited while the %s was written or read.".formatted(type));
                }
            }
            results.accept("No node exited. All processes together use %,d MiB."
                    .formatted(new ResourceUsage(nodes).memoryBytes() >> 20));
        }
    }
}

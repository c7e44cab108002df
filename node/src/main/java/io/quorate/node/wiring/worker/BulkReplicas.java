package io.quorate.node.wiring.worker;

import io.quorate.api.Partitioning;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.worker.WorkerCore;
import io.quorate.node.config.WorkerConfig;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.platform.threads.Pause;
import io.quorate.storage.store.rocksdb.RocksBulkLoad;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.transfer.load.BulkLoad;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The replicas of a node that is alone, as a bulk load needs them. */
record BulkReplicas(List<WorkerNode> loops, ClusterMap map, Numbering numbering, WorkerConfig settings)
        implements BulkLoad.Target, RedisEnvironment {
    private static final long TIMEOUT_SECONDS = 60;

    /** A small snapshot is staged before the first leaders are established. */
    private static final long ELECTION_SECONDS = 10;

    private static final long POLL_MILLIS = 5;

    /** Returns empty for the JSON store, and below the feature level whose formats a bulk load writes. */
    static Optional<BulkLoad.Target> of(List<WorkerNode> loops, WorkerConfig settings) throws IOException {
        WorkerNode first = loops.getFirst();
        await(
                first,
                TIMEOUT_SECONDS,
                core -> core.map().routes().size() == core.map().partitions());
        return first.disk.store instanceof RocksStore && ask(first, WorkerCore::level) >= FeatureLevel.V0_7
                ? Optional.of(new BulkReplicas(loops, ask(first, WorkerCore::map), first.service.numbering(), settings))
                : Optional.empty();
    }

    private static <T> T ask(WorkerNode node, Function<WorkerCore, T> question) throws IOException {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        node.loop.post(core -> answer.complete(Optional.of(question.apply(core))));
        return answer.completeOnTimeout(Optional.empty(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .orElseThrow(() -> new IOException("the node's worker has stopped, or does not reply"));
    }

    /** Waits for a condition, but not for longer than this. */
    private static void await(WorkerNode node, long seconds, Function<WorkerCore, Boolean> condition)
            throws IOException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!ask(node, condition) && System.nanoTime() - endNanos < 0) {
            Pause.millis(POLL_MILLIS);
        }
    }

    @Override
    public Partitioning partitioning() {
        return map.partitioning();
    }

    @Override
    public Keyspace.Context context(int database) {
        return new Keyspace.Context(
                numbering.database(database),
                System.currentTimeMillis(),
                settings.maxValueBytes(),
                KeyspaceEvents.NONE,
                this);
    }

    @Override
    public int maxArgumentBytes() {
        return HeapLimits.MAX_ARGUMENT_BYTES;
    }

    @Override
    public RocksStore store(int partition) {
        return (RocksStore) holderOf(partition).disk.store;
    }

    private WorkerNode holderOf(int partition) {
        return loops.stream()
                .filter(node -> map.route(partition)
                        .filter(route -> route.configuration().contains(node.disk.member()))
                        .isPresent())
                .findFirst()
                .orElse(loops.getFirst());
    }

    @Override
    public Set<Integer> install(Map<Integer, RocksBulkLoad.Staged> snapshots) throws IOException {
        for (WorkerNode node : loops) {
            long held = IntStream.range(0, map.partitions())
                    .filter(partition -> holderOf(partition).equals(node))
                    .count();
            await(
                    node,
                    ELECTION_SECONDS,
                    core -> core.replicas().stream()
                                    .filter(roles -> roles.leader()
                                            .filter(Leader::isEstablished)
                                            .isPresent())
                                    .count()
                            >= held);
        }
        Set<Integer> refused = new HashSet<>();
        for (int partition : snapshots.keySet()) {
            WorkerNode node = holderOf(partition);
            RocksBulkLoad.Staged staged = Objects.requireNonNull(snapshots.get(partition));
            if (node.disk.internal("").toFile().getUsableSpace() < settings.diskReserveBytes()) {
                throw new IOException("No space left on device, apart from DISK_RESERVE");
            }
            if (!ask(node, core -> {
                boolean isAccepted = core.installLoaded(partition, staged.keys(), node.loop.now());
                if (isAccepted) {
                    node.store.staged(partition, staged.sink());
                }
                return isAccepted;
            })) {
                staged.sink().abandon();
                refused.add(partition);
            }
        }
        for (WorkerNode node : loops) {
            while (ask(node, core -> core.replicas().stream().anyMatch(roles -> roles.replica.isInstalling()))) {
                Pause.millis(POLL_MILLIS);
            }
        }
        return refused;
    }
}

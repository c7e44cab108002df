package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.KeyCounts;
import io.quorate.node.config.MemberConfig;
import io.quorate.node.config.WorkerConfig;
import io.quorate.node.wiring.Supervisor;
import io.quorate.resp.LoaderConnection;
import io.quorate.transfer.load.BulkLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** What a node asks of its worker during the start. Each call blocks for a limited time, and copes with a worker that has stopped. */
public record WorkerQueries(List<Supervisor<WorkerNode>> loops) {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PARAMETERS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LOADER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(10);

    private static final String NO_ANSWER = "the worker has not answered";

    /** Runs the question on the first event loop. */
    private <T> T ask(Duration timeout, T fallback, BiConsumer<WorkerNode, CompletableFuture<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        loops.getFirst()
                .instance()
                .ifPresentOrElse(
                        node -> node.loop.post(_ -> question.accept(node, answer)), () -> answer.complete(fallback));
        return answer.completeOnTimeout(fallback, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Runs a task on the first event loop, and waits for it. */
    public void execute(Runnable task) {
        ask(CHECK_TIMEOUT, false, (_, answer) -> {
            task.run();
            answer.complete(true);
        });
    }

    /** Returns the checks of {@code /rolloutz} that fail. */
    public List<String> unmetChecks() {
        return ask(
                CHECK_TIMEOUT,
                List.of("worker is running"),
                (node, answer) -> answer.complete(node.service.rolloutChecks().entrySet().stream()
                        .filter(check -> !check.getValue())
                        .map(Map.Entry::getKey)
                        .toList()));
    }

    /** Whether the worker knows enough of its cluster to route requests, even if its own replicas are behind. */
    public boolean canRoute() {
        return ask(CHECK_TIMEOUT, false, (node, answer) -> answer.complete(node.canRoute()));
    }

    /** Connects the loader of the node's gate; empty if the worker is not running, or Redis is disabled. */
    public Optional<LoaderConnection> connectLoader() {
        return ask(LOADER_TIMEOUT, Optional.empty(), (node, answer) -> answer.complete(node.connectLoader()));
    }

    /** Returns the replicas for a bulk load; empty if their store has none, or the worker is not running. */
    public Optional<BulkLoad.Target> bulkTarget(WorkerConfig config) throws IOException {
        List<WorkerNode> running =
                loops.stream().flatMap(loop -> loop.instance().stream()).toList();
        return running.isEmpty() ? Optional.empty() : BulkReplicas.of(running, config);
    }

    /** Returns the Redis settings that the worker knows; empty if it is not running. */
    public Optional<RedisConfig> redisConfig() {
        return loops.getFirst().instance().map(node -> node.service.redisConfig());
    }

    /** Returns empty until the worker has heard from the active controller. */
    public Optional<Numbering> numbering() {
        return loops.getFirst()
                .instance()
                .filter(node -> node.service.knowsRedisConfig())
                .map(node -> node.service.numbering());
    }

    /** Counts the databases of a cluster that has only this worker, with all acknowledged writes; empty if that is not possible now. */
    public Optional<List<KeyCounts>> countDatabases() {
        for (Supervisor<WorkerNode> loop : loops) {
            // A count includes only the pages in the store, and the first checkpoint may have begun earlier.
            loop.instance().ifPresent(node -> {
                node.monitor.awaitFlushed(FLUSH_TIMEOUT.toNanos());
                node.monitor.awaitFlushed(FLUSH_TIMEOUT.toNanos());
            });
        }
        return ask(LOADER_TIMEOUT, Optional.empty(), (node, answer) -> node.service.countDatabases(answer::complete));
    }

    /** Sends a change to a controller, and returns the reason if it was not accepted. */
    public Optional<String> post(String controller, String path, String json) {
        return ask(
                PARAMETERS_TIMEOUT,
                Optional.of(NO_ANSWER),
                (node, answer) -> node.parameters.post(controller, path, json, answer::complete));
    }

    /** Makes these the parameters of the nodes that have none of their own. After a failure, it may be repeated. */
    public void share(SortedMap<String, String> parameters) throws IOException {
        Optional<String> problem = ask(
                PARAMETERS_TIMEOUT,
                Optional.of(NO_ANSWER),
                (node, answer) -> node.parameters.share(parameters, answer::complete));
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    /** Changes the Redis parameters of the cluster, and returns their values. After a failure, it may be repeated. */
    public MemberConfig.Parameters apply(MemberConfig.Parameters change) throws IOException {
        try {
            return this.<Optional<MemberConfig.Parameters>>ask(
                            PARAMETERS_TIMEOUT,
                            Optional.empty(),
                            (node, answer) -> node.parameters.apply(change, answer))
                    .orElseThrow(() -> new IOException(NO_ANSWER));
        } catch (CompletionException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
        }
    }
}

package io.quorate.client.call;

import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.client.BulkResult;
import io.quorate.client.Refusal;
import io.quorate.client.call.RetryableBulkWrite.Item;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.Scope;
import io.quorate.client.routing.Router;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Runs one bulk write. Commands are grouped by partition, so that each request goes to its leader and becomes one log
 * entry. Several senders drain the queue of requests. A sender stops when a request exhausts its retries, so an outage
 * costs one deadline rather than one per request, while healthy partitions continue on the other senders.
 */
public final class BulkWriter {
    private static final int MAX_COMMANDS = 10_000;
    private static final int MAX_SENDERS = 16;
    private static final int MAX_REQUEST_CHARS = 1 << 20;

    /** Partitions with fewer commands share requests. */
    private static final int MIN_GROUP = 16;

    private final CallRunner runner;
    private final Scope scope;
    private final Queue<List<Item>> requests = new ConcurrentLinkedQueue<>();
    private volatile boolean interrupted = Thread.currentThread().isInterrupted();
    private volatile Refusal lastFailure = CallRunner.INTERRUPTED;

    private BulkWriter(ClientCalls calls) {
        this.runner = calls.runner();
        this.scope = calls.scope();
    }

    public static List<BulkResult> write(ClientCalls calls, List<Command> commands) {
        calls.runner().requireOpen();
        if (commands.size() > MAX_COMMANDS) {
            throw new IllegalArgumentException(
                    "a bulk write must have at most " + MAX_COMMANDS + " commands, not " + commands.size());
        }
        List<Item> items = commands.stream()
                .map(command -> new Item(calls.scope(), command))
                .toList();
        new BulkWriter(calls).run(items);
        return items.stream().map(item -> item.result).toList();
    }

    private void run(List<Item> items) {
        if (!items.isEmpty()) {
            groups(items).forEach(this::enqueue);
        }
        CompletableFuture<?>[] senders = new CompletableFuture<?>[Math.min(MAX_SENDERS, requests.size())];
        for (int i = 0; i < senders.length; i++) {
            senders[i] = CompletableFuture.runAsync(this::drain, runner.executor());
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(senders);
        try {
            all.get();
        } catch (InterruptedException e) {
            interrupted = true;
            all.join();
            Thread.currentThread().interrupt();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a bulk write failed", bug.getCause());
        }
        requests.forEach(unsent -> unsent.forEach(item -> item.reject(lastFailure)));
    }

    private List<List<Item>> groups(List<Item> items) {
        Router.Routes routes;
        try {
            routes = runner.router.routes(runner.deadline());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of(items);
        }
        Map<OptionalInt, List<Item>> byPartition = items.stream()
                .collect(Collectors.groupingBy(
                        item -> routes.partition(item.key), LinkedHashMap::new, Collectors.toList()));
        List<List<Item>> groups = new ArrayList<>();
        List<Item> mixed = new ArrayList<>();
        for (List<Item> group : byPartition.values()) {
            if (group.size() < MIN_GROUP) {
                mixed.addAll(group);
            } else {
                groups.add(group);
            }
        }
        groups.add(mixed);
        return List.copyOf(groups);
    }

    private void enqueue(List<Item> group) {
        int from = 0;
        while (from < group.size()) {
            int to = from + 1;
            long chars = group.get(from).json.length();
            for (; to < group.size() && to - from < WriteRequest.MAX_COMMANDS; to++) {
                chars += group.get(to).json.length();
                if (chars > MAX_REQUEST_CHARS) {
                    break;
                }
            }
            requests.add(group.subList(from, to));
            from = to;
        }
    }

    private void drain() {
        while (!interrupted) {
            List<Item> request = requests.poll();
            if (request == null || !send(request)) {
                return;
            }
        }
    }

    /**
     * Returns false if the retries were exhausted. One invalid item makes a worker reject the whole request, so such a
     * request is split in half until that item is isolated.
     */
    private boolean send(List<Item> items) {
        Optional<Refusal> failure = new RoutedCall<>(
                        runner, items.get(0).key, new RetryableBulkWrite(scope, items), Optional.empty())
                .runEvenIfClosed();
        failure.ifPresent(why -> lastFailure = why);
        if (items.size() == 1 || !items.stream().allMatch(BulkWriter::isInvalid)) {
            return failure.isEmpty();
        }
        int half = items.size() / 2;
        List<Item> second = items.subList(half, items.size());
        if (send(items.subList(0, half))) {
            return send(second);
        }
        requests.add(second);
        return false;
    }

    private static boolean isInvalid(Item item) {
        return item.result instanceof BulkResult.NotApplied failed && ProblemBody.isInvalidRequest(failed.why());
    }
}

package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes small collections through the Redis port of a worker, many at a time. Over HTTP, each takes a request of its own. The
 * caller still uses HTTP for every key that gets no result here, and so reports all errors in one way. Not thread-safe.
 */
public final class PayloadPipeline implements AutoCloseable {
    private static final int MAX_BYTES = 32 << 10;
    private static final int MAX_CONNECTIONS = 8;

    private final Cluster.RedisPort connector;
    private final Consumer<String> notes;
    private @Nullable RespClient worker;
    private int failures;

    public PayloadPipeline(Cluster.RedisPort connector, Consumer<String> notes) {
        this.connector = connector;
        this.notes = notes;
    }

    /** Returns, by stored key, which were written, which existed, and which were sent with another or no reply. */
    public Map<Bytes, BulkResult> restore(List<WholeKey> collections, boolean replaces) {
        List<WholeKey> small =
                collections.stream().filter(each -> each.bytes() <= MAX_BYTES).toList();
        Map<Bytes, BulkResult> results = new HashMap<>();
        if (small.isEmpty() || failures == MAX_CONNECTIONS) {
            return results;
        }
        try {
            worker = worker == null ? connector.connect() : worker;
            for (Map.Entry<Database, List<WholeKey>> group : small.stream()
                    .collect(Collectors.groupingBy(each -> Database.of(each.key())))
                    .entrySet()) {
                restore(worker, group.getKey(), group.getValue(), replaces, results);
            }
        } catch (IOException | CommandFailedException broken) {
            failures = worker == null ? MAX_CONNECTIONS : failures + 1;
            close();
            if (failures == MAX_CONNECTIONS) {
                notes.accept(Printable.of(
                        "No worker's Redis port can be used, so collections go over HTTP, which is slower: "
                                + broken.getMessage()));
            }
        }
        return results;
    }

    private static void restore(
            RespClient worker, Database database, List<WholeKey> keys, boolean replaces, Map<Bytes, BulkResult> results)
            throws IOException, CommandFailedException {
        worker.select(database);
        keys.forEach(each -> results.put(each.key(), new BulkResult.Unknown("")));
        Iterator<Reply> replies = worker.pipeline(
                        keys, each -> each.named(database.name(each.key())).restore(RdbFormat.REDIS_7_2, replaces))
                .iterator();
        for (WholeKey each : keys) {
            if (!(replies.next() instanceof Reply.ErrorReply(String error))) {
                results.put(each.key(), new BulkResult.Applied(Revision.NONE));
            } else if (error.startsWith("BUSYKEY")) {
                results.put(each.key(), new BulkResult.ConditionFailed(false));
            }
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(worker).ifPresent(RespClient::close);
        worker = null;
    }
}

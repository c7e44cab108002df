package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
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

    /** Returns, by key, which were written, which existed, and which were sent with another or no reply. */
    public Map<Bytes, BulkResult> restore(List<WholeKey> collections, boolean replaces) {
        List<WholeKey> small =
                collections.stream().filter(each -> each.bytes() <= MAX_BYTES).toList();
        Map<Bytes, BulkResult> results = new HashMap<>();
        if (small.isEmpty() || failures == MAX_CONNECTIONS) {
            return results;
        }
        try {
            worker = worker == null ? connector.connect() : worker;
            // In the sharded database, every key has the name under which it is stored.
            worker.select(0);
            small.forEach(each -> results.put(each.key(), new BulkResult.Unknown("")));
            List<Reply> replies = worker.pipeline(small, each -> each.restore(RdbFormat.REDIS_7_2, replaces));
            for (int at = 0; at < small.size(); at++) {
                if (!(replies.get(at) instanceof Reply.ErrorReply(String error))) {
                    results.put(small.get(at).key(), new BulkResult.Applied(Revision.NONE));
                } else if (error.startsWith("BUSYKEY")) {
                    results.put(small.get(at).key(), new BulkResult.ConditionFailed(false));
                }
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

    @Override
    public void close() {
        Optional.ofNullable(worker).ifPresent(RespClient::close);
        worker = null;
    }
}

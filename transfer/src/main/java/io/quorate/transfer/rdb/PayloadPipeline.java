package io.quorate.transfer.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.ServerKind;
import io.quorate.transfer.redis.UnavailableException;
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

    public interface Connector {
        RespClient connect() throws IOException, CommandFailedException;
    }

    private final Connector connector;
    private final Consumer<String> notes;
    private @Nullable RespClient worker;
    private int failures;

    public PayloadPipeline(Connector connector, Consumer<String> notes) {
        this.connector = connector;
        this.notes = notes;
    }

    /** Connects to the first worker that belongs to the cluster. Behind NAT, an address may lead to another server. */
    public static RespClient connect(List<RedisSockets> workers, String cluster) throws UnavailableException {
        String reason = "none is advertised";
        for (RedisSockets each : workers) {
            RespClient client = null;
            try {
                client = RespClient.open(each, ServerKind.QUORATE);
                if (client.clusterId().equals(cluster)) {
                    return client;
                }
                reason = each.address() + " is not a worker of this cluster";
            } catch (IOException | CommandFailedException unusable) {
                reason = String.valueOf(unusable.getMessage());
            }
            Optional.ofNullable(client).ifPresent(RespClient::close);
        }
        throw new UnavailableException(reason);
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

package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Writes small keys through the Redis port of a worker, many at a time. Over HTTP, each collection takes a request of its own,
 * and a string several times the CPU time. The caller still uses HTTP for every key that gets no result here, and so reports all errors in one way. Not thread-safe.
 */
public final class PayloadPipeline implements AutoCloseable {
    private static final int MAX_BYTES = 32 << 10;
    private static final int MAX_CONNECTIONS = 8;

    /** The commands that are sent before their replies are read. */
    private static final int WINDOW_KEYS = 2_048;

    private final Cluster.RedisPort connector;
    private final Consumer<String> notes;
    private @Nullable RespClient worker;
    private int failures;

    public PayloadPipeline(Cluster.RedisPort connector, Consumer<String> notes) {
        this.connector = connector;
        this.notes = notes;
    }

    /**
     * Returns, by stored key, which were written, which existed, and which were sent with another or no reply.
     *
     * @param keys collections, and strings whose content type is that of SET
     */
    public Map<Bytes, BulkResult> restore(
            List<WholeKey> keys, boolean replaces, Function<WholeKey, Lifetime> lifetimes) {
        List<WholeKey> small =
                keys.stream().filter(each -> each.bytes() <= MAX_BYTES).toList();
        Map<Bytes, BulkResult> results = new HashMap<>();
        if (small.isEmpty() || failures == MAX_CONNECTIONS) {
            return results;
        }
        try {
            worker = worker == null ? connector.connect() : worker;
            for (Map.Entry<Database, List<WholeKey>> group : small.stream()
                    .collect(Collectors.groupingBy(each -> Database.of(each.key())))
                    .entrySet()) {
                worker.select(group.getKey());
                for (List<WholeKey> window : group.getValue().stream()
                        .gather(Gatherers.windowFixed(WINDOW_KEYS))
                        .toList()) {
                    restore(worker, window, each -> command(each, replaces, lifetimes.apply(each)), results);
                }
            }
        } catch (IOException | CommandFailedException broken) {
            failures = worker == null ? MAX_CONNECTIONS : failures + 1;
            close();
            if (failures == MAX_CONNECTIONS) {
                notes.accept(
                        Printable.of("No worker's Redis port can be used, so all keys go over HTTP, which is slower: "
                                + broken.getMessage()));
            }
        }
        return results;
    }

    private static void restore(
            RespClient worker,
            List<WholeKey> keys,
            Function<WholeKey, List<Bytes>> command,
            Map<Bytes, BulkResult> results)
            throws IOException {
        List<Bytes> sent = new ArrayList<>();
        for (WholeKey each : keys) {
            try {
                List<Bytes> words = command.apply(each);
                results.put(each.key(), new BulkResult.Unknown(""));
                worker.send(words);
                sent.add(each.key());
            } catch (RdbException invalidElement) {
                // HTTP names the cause.
            }
        }
        for (Bytes key : sent) {
            Reply reply = worker.replyOrError();
            if (reply instanceof Reply.Simple) {
                results.put(key, new BulkResult.Applied(Revision.NONE));
            } else if (reply instanceof Reply.Null || Resp.error(reply).startsWith("BUSYKEY")) {
                results.put(key, new BulkResult.ConditionFailed(false));
            }
        }
    }

    private static List<Bytes> command(WholeKey whole, boolean replaces, Lifetime lifetime) {
        Bytes name = Database.of(whole.key()).name(whole.key());
        boolean isRelative = lifetime instanceof Lifetime.For;
        long millis = lifetime instanceof Lifetime.For(long ttl)
                ? ttl
                : lifetime instanceof Lifetime.Until(long time) ? time : 0;
        if (whole.elements().isEmpty()) {
            List<?> ttl = millis == 0 ? List.of() : List.of(isRelative ? "PX" : "PXAT", millis);
            return Resp.command("SET", name, whole.record().value().bytes(), ttl, replaces ? List.of() : "NX");
        }
        Bytes payload = Payload.encode(whole.encode(RdbFormat.REDIS_7_2));
        return Resp.command(
                "RESTORE", name, millis, payload, replaces ? "REPLACE" : List.of(), isRelative ? List.of() : "ABSTTL");
    }

    @Override
    public void close() {
        Optional.ofNullable(worker).ifPresent(RespClient::close);
        worker = null;
    }
}

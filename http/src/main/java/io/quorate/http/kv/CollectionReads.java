package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.json.ElementJson;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.TransferCommands;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/** {@code GET} and {@code HEAD} of {@code /collections/{key}}: one page of a Redis collection, read at the leader. */
public final class CollectionReads {
    private static final List<String> PARAMETERS = RequestKeys.parametersWith("cursor", "limit");
    private static final int DEFAULT_LIMIT = 1_000;
    private static final int TRUNCATED_BYTES = 4 << 10;

    private CollectionReads() {}

    public static void handle(WorkerCalls calls, CollectionExecutor executor) {
        KeyRequest request = KeyRequest.of(calls, PARAMETERS);
        Bytes key = request.key();
        Query query = request.query();
        Cursors.Snapshot snapshot = Cursors.Snapshot.of(query.text("cursor"));
        String cursor = snapshot.position().orElse("0");
        if (!cursor.matches("\\d{1,18}")) {
            throw ProblemException.badRequest("Invalid cursor. Read the collection again without a cursor.");
        }
        int limit = query.number("limit", 1, Elements.MAX_LIMIT, DEFAULT_LIMIT);
        Arguments page = TransferCommands.read(key, Long.parseLong(cursor), limit);
        Arguments command = snapshot.id().isEmpty() ? page : CopyCommandsV1.at(snapshot.id(), page);
        Runnable read = () -> executor.run(request, false, 0, List.of(command), replies -> {
            if (replies.getFirst() instanceof Reply.Null) {
                request.notFound(_ -> {});
            } else {
                respond(calls.exchange(), key, TransferCommands.page(replies.getFirst()), snapshot, executor);
            }
        });
        if (snapshot.isNew()) {
            Arguments open = CopyCommandsV1.snapshot(snapshot.id(), key, Cursors.Snapshot.COLLECTION_IDLE_MILLIS);
            executor.run(request, false, 0, List.of(open), _ -> read.run());
        } else {
            read.run();
        }
    }

    private static Element truncated(Element element) {
        return new Element(
                element.kind(),
                element.parts().stream()
                        .map(part -> part.length() > Limits.MAX_VALUE_BYTES ? part.slice(0, TRUNCATED_BYTES) : part)
                        .toList());
    }

    private static void respond(
            Exchange exchange,
            Bytes key,
            TransferCommands.Page page,
            Cursors.Snapshot snapshot,
            CollectionExecutor executor) {
        boolean isMinimal = exchange.prefers(KvHandler.MINIMAL);
        List<Element> elements = page.elements().stream()
                .map(element -> isMinimal ? truncated(element) : element)
                .toList();
        exchange.with(HttpHeaders.ETAG, EntityTags.of(page.revision()))
                .with(KvHeaders.REVISION, page.revision().toString());
        if (page.expiresMillis() != Record.NEVER) {
            exchange.with(KvHeaders.TTL, KvRead.remainingTtl(page.expiresMillis()));
        }
        executor.respond(exchange, elements.stream().mapToLong(Element::bytes).sum(), json -> {
            ResponseJson.key(json, key);
            json.writeStringProperty("type", page.type());
            json.writeNumberProperty("length", page.length());
            json.writeStringProperty("revision", page.revision().toString());
            if (page.expiresMillis() != Record.NEVER) {
                json.writeNumberProperty("expiresMillis", page.expiresMillis());
            }
            json.writeName("elements").writeRawValue(ElementJson.write(elements));
            if (isMinimal && !elements.equals(page.elements())) {
                json.writeBooleanProperty("truncated", true);
            }
            if (page.next() != 0) {
                json.writeStringProperty("cursor", snapshot.at(Long.toString(page.next())));
            }
        });
    }
}

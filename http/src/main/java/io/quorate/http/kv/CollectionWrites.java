package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.ValueForm;
import io.quorate.api.json.ElementJson;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Reply;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.redis.transfer.ElementEdit;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.TransferCommands;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code PUT /collections/{key}}: replaces a key with a collection. A large one is sent in numbered parts, which are
 * assembled under {@linkplain InternalRecord#upload staging keys} and take the key's place with the last part.
 */
public record CollectionWrites(CollectionExecutor executor) {

    private static final List<String> PARAMETERS =
            RequestKeys.parametersWith(WriteParameters.TTL, "expiresMillis", "upload", "part", "more");
    private static final List<String> EDIT_PARAMETERS = RequestKeys.parametersWith("index", "force");
    private static final int MAX_PARTS = 999_999_999;

    /** Limits the time for which one request occupies the leader. */
    private static final int MAX_ELEMENTS = 10_000;

    private static final String USAGE = "The body must be {\"elements\":[…]} with up to " + MAX_ELEMENTS
            + " elements of one collection, such as {\"field\":\"a\",\"value\":\"1\"} for a hash.";

    public void handle(WorkerCalls calls) {
        KeyRequest request = KeyRequest.of(calls, PARAMETERS);
        Exchange exchange = calls.exchange();
        Bytes key = request.key();
        exchange.requireJson();
        Query query = request.query();
        WriteParameters parameters = WriteParameters.of(exchange, query, true);
        if (!(parameters.idempotency() instanceof Idempotency.None)) {
            throw ProblemException.badRequest("A collection takes no idempotency key or session. Use a condition.");
        }
        Optional<Revision> expected = expected(parameters.condition());
        Lifetime ttl = ttl(parameters, query);
        int part = query.number("part", 0, MAX_PARTS, 0);
        boolean hasMore = query.flag("more");
        Bytes source = part == 0 ? Bytes.EMPTY : stagingKey(request, part);
        Bytes target = hasMore ? stagingKey(request, part + 1) : key;

        executor.readBody(exchange, ValueForm.JSON, CollectionExecutor.MAX_ELEMENTS_BYTES, body -> {
            int bodyBytes = body.length();
            Supplier<AtomicCommand> parse =
                    () -> TransferCommands.write(key, source, target, expected, ttl, elements(calls, body, part));
            executor.convert(exchange, bodyBytes, parse, write -> {
                List<AtomicCommand> atomicCommands =
                        hasMore ? List.of(write) : List.of(write, TransferCommands.read(key, 0, 0));
                executor.run(request, true, bodyBytes, atomicCommands, replies -> respond(exchange, replies));
            });
        });
    }

    /** {@code POST}: removes the first element of the body, or replaces it with the second. */
    public void edit(WorkerCalls calls) {
        KeyRequest request = KeyRequest.of(calls, EDIT_PARAMETERS);
        Exchange exchange = calls.exchange();
        Bytes key = request.key();
        exchange.requireJson();
        int index = request.query().number("index", 0, MAX_PARTS, 0);
        boolean force = request.query().flag("force");
        if (!exchange.headers(List.of("If-Match", "If-None-Match", "Idempotency-Key"))
                .isEmpty()) {
            throw ProblemException.badRequest(
                    "An edit takes no idempotency key, and its only condition is the element.");
        }
        exchange.readBody(calls.settings().maxJsonBodyBytes(), body -> {
            List<Element> elements = elements(calls, body, 0);
            if (elements.size() > 2) {
                throw ProblemException.badRequest(
                        "The body must have one element to remove, or an element and its replacement.");
            }
            boolean isForced = force && elements.getFirst().kind() != Element.Kind.VALUE;
            AtomicCommand edit = ElementEdit.of(key, isForced ? ElementEdit.FORCED : index, elements);
            executor.run(request, true, 0, List.of(edit), replies -> respond(exchange, replies));
        });
    }

    static Optional<Revision> expected(Condition condition) {
        return switch (condition) {
            case Condition.Always _ -> Optional.empty();
            case Condition.Absent _ -> Optional.of(Revision.NONE);
            case Condition.AnyOf(List<Revision> one)
            when one.size() == 1 && !one.contains(Revision.NONE) -> Optional.of(one.getFirst());
            case Condition.AnyOf _, Condition.NoneOf _, Condition.Exists _ ->
                throw ProblemException.badRequest(
                        "This request takes If-Match with one revision, or If-None-Match: *.");
        };
    }

    private static Lifetime ttl(WriteParameters parameters, Query query) {
        if (parameters.ttl().orElse(null) instanceof Lifetime.Keep) {
            throw ProblemException.badRequest("A collection cannot keep its TTL. Send its expiresMillis instead.");
        }
        return WriteParameters.lifetime(parameters.ttl(), query.text("expiresMillis"))
                .orElse(Lifetime.FOREVER);
    }

    private static Bytes stagingKey(KeyRequest request, int parts) {
        String upload = request.query()
                .text("upload")
                .filter(id -> id.matches("\\p{XDigit}{16}"))
                .orElseThrow(() -> ProblemException.badRequest(
                        "part and more require upload: 16 random hexadecimal digits, the same for all parts."));
        return InternalRecord.upload(
                request.key(),
                HexFormat.fromHexDigitsToLong(upload),
                parts,
                request.calls().partitioning());
    }

    private List<Element> elements(WorkerCalls calls, Bytes body, int part) {
        int max = executor.maxValueBytes();
        JsonNode document;
        try {
            document = body.length() > calls.settings().maxJsonBodyBytes()
                    ? withFewNodes(body)
                    : JsonDocuments.only(body.asUtf8().orElse(""));
        } catch (MalformedJsonException | CharacterCodingException malformed) {
            throw ProblemException.badRequest("The JSON body is malformed. " + USAGE);
        } catch (IOException tooManyNodes) {
            throw ProblemException.of(
                    Problem.VALUE_TOO_LARGE, "The body has too many elements for its size. Send it in parts.");
        }
        JsonNode array = document.path("elements");
        if (document.size() != 1 || !array.isArray() || array.size() > MAX_ELEMENTS || (array.isEmpty() && part == 0)) {
            throw ProblemException.badRequest(USAGE);
        }
        List<Element> elements = ElementJson.read(JsonMapper.shared().treeToValue(array, Object.class))
                .orElseThrow(() -> ProblemException.badRequest(USAGE));
        // Only a string above the limit for small values is sent as elements.
        if (elements.stream()
                .anyMatch(element -> element.parts().stream().anyMatch(bytes -> bytes.length() > max)
                        || (max <= Limits.MAX_VALUE_BYTES && Elements.typeOf(element) == CollectionType.STRING))) {
            throw Representations.tooLarge(max);
        }
        return elements;
    }

    /** A tree is much larger than its text, so a large body must consist of a few large elements. */
    private static JsonNode withFewNodes(Bytes body) throws IOException, MalformedJsonException {
        try (JsonDocuments json = JsonDocuments.ofElements(body)) {
            Optional<JsonNode> first = json.next();
            return first.isPresent() && json.next().isEmpty()
                    ? first.get()
                    : JsonMapper.shared().missingNode();
        }
    }

    /** The second reply has the new revision, unless the key has expired or the leader has stopped before it. */
    private static void respond(Exchange exchange, List<Reply> replies) {
        if (replies.getFirst().equals(TransferCommands.CONDITION_FAILED)) {
            exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
            throw ProblemException.of(Problem.CONDITION_FAILED, "The condition does not hold. The key is unchanged.");
        }
        if (replies.getFirst().equals(TransferCommands.UPLOAD_MISSING)) {
            throw ProblemException.of(
                    Problem.SESSION_ENDED,
                    "The upload is not at this part: it has expired or ended, or a part was skipped. Start a new one.");
        }
        if (replies.getLast() instanceof Reply.Array page) {
            exchange.with(
                    HttpHeaders.ETAG, EntityTags.of(TransferCommands.page(page).revision()));
        }
        exchange.empty(204);
    }
}

package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.WriteRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * {@code /kv/{key}}: reads, writes, increments, patches, expires or deletes one key.
 *
 * <p>A write's condition, TTL and idempotency key are parsed by {@link WriteParameters} and its value by {@link
 * Representations}. {@link WriteResponses} maps the outcome to a response. {@link KvReads} handles reads.
 */
public final class KvHandler {
    public static final String PREFIX = "/kv/";
    /** With this value of the header {@code Prefer}, a read of a chunked string returns only its summary. */
    public static final String MINIMAL = "return=minimal";

    /** Parsing a larger document would delay the other clients of the event loop by milliseconds. */
    private static final int MAX_INLINE_DOCUMENT_BYTES = 256 << 10;

    private static final List<String> PUT_PARAMETERS =
            RequestKeys.parametersWith("raw", WriteParameters.TTL, WriteParameters.W, WriteParameters.EXPLAIN);
    private static final List<String> DELETE_PARAMETERS =
            RequestKeys.parametersWith(WriteParameters.W, WriteParameters.EXPLAIN);
    private static final List<String> ADD_PARAMETERS =
            RequestKeys.parametersWith("add", WriteParameters.W, WriteParameters.EXPLAIN);
    private static final List<String> EXPIRE_PARAMETERS =
            RequestKeys.parametersWith(WriteParameters.TTL, WriteParameters.W, WriteParameters.EXPLAIN);

    private final KvReads reads;
    private final CollectionExecutor executor;

    public KvHandler(WorkerService service, HttpSettings settings) {
        this.executor = new CollectionExecutor(service, settings);
        this.reads = new KvReads(executor);
    }

    public void get(Exchange exchange) {
        reads.handle(exchange);
    }

    public void put(Exchange exchange) {
        RequestKeys keys = executor.calls(exchange).keys(PUT_PARAMETERS);
        Bytes key = keys.inPath(exchange.path(), PREFIX);
        Query query = keys.query();
        WriteParameters parameters = WriteParameters.of(exchange, query, true);
        Representations.BodyFormat bodyFormat = Representations.bodyFormat(exchange, query.flag("raw"));
        int maxBytes = executor.maxValueBytes();
        Consumer<Value> store = value -> {
            var put = new Command.Put(
                    key, value, parameters.condition(), parameters.ttl().orElse(Lifetime.FOREVER));
            if (value.bytes().length() > Limits.MAX_VALUE_BYTES) {
                new LargeWrites(executor).put(exchange, parameters, put);
            } else {
                write(exchange, parameters.request(put), outcome -> WriteResponses.put(exchange, key, outcome));
            }
        };
        executor.readBody(exchange, bodyFormat.form(), body -> {
            Supplier<Value> value = () -> Representations.value(bodyFormat, body, maxBytes);
            if (bodyFormat.form() != ValueForm.RAW) {
                executor.convert(exchange, body.length(), value, store);
            } else if (bodyFormat.contentType().equals(Value.DOCUMENT)) {
                executor.convert(exchange, body.length(), MAX_INLINE_DOCUMENT_BYTES, value, store);
            } else {
                store.accept(value.get());
            }
        });
    }

    public void delete(Exchange exchange) {
        RequestKeys keys = executor.calls(exchange).keys(DELETE_PARAMETERS);
        Bytes key = keys.inPath(exchange.path(), PREFIX);
        Query query = keys.query();
        WriteParameters parameters = WriteParameters.of(exchange, query, false);
        write(
                exchange,
                parameters.request(new Command.Delete(key, parameters.condition())),
                outcome -> WriteResponses.delete(exchange, key, outcome));
    }

    public void add(Exchange exchange) {
        RequestKeys keys = executor.calls(exchange).keys(ADD_PARAMETERS);
        Bytes key = keys.inPath(exchange.path(), PREFIX);
        Query query = keys.query();
        long amount = amount(query);
        WriteParameters parameters = WriteParameters.of(exchange, query, false);
        write(
                exchange,
                parameters.request(new Command.Add(key, amount, parameters.condition())),
                outcome -> WriteResponses.put(exchange, key, outcome));
    }

    private static long amount(Query query) {
        String text = query.text("add").orElse("");
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            throw ProblemException.badRequest("POST increments a key and requires ?add=n, where n is a 64-bit integer"
                    + (text.isEmpty() ? "." : ", not '" + ProblemException.abbreviate(text) + "'."));
        }
    }

    public void patch(Exchange exchange) {
        if (MediaTypes.isMergePatch(exchange.header(HttpHeaders.CONTENT_TYPE))) {
            new DocumentPatches(executor).handle(exchange);
        } else {
            expire(exchange);
        }
    }

    private void expire(Exchange exchange) {
        RequestKeys keys = executor.calls(exchange).keys(EXPIRE_PARAMETERS);
        Bytes key = keys.inPath(exchange.path(), PREFIX);
        Query query = keys.query();
        WriteParameters parameters = WriteParameters.of(exchange, query, true);
        Lifetime ttl = parameters
                .ttl()
                .orElseThrow(() -> ProblemException.badRequest(
                        "PATCH changes a key's TTL and requires ?ttl=30s, for example, or ?ttl=none to"
                                + " remove the TTL. To change a JSON document, send Content-Type: "
                                + MediaTypes.MERGE_PATCH + "."));
        WriteRequest request = parameters.request(new Command.Retime(key, ttl, parameters.condition()));
        var hints = new DatabaseHints(executor.calls(exchange), keys.isDefault());
        write(exchange, request, outcome -> WriteResponses.expire(exchange, request, outcome, hints));
    }

    private void write(Exchange exchange, WriteRequest request, Consumer<Outcome> respond) {
        executor.calls(exchange).write(request, TooFewAcks.checked(request, few -> few.respond(exchange), respond));
    }
}

package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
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
 * Representations}. {@link WriteResponses} maps the outcome to a response. {@link KvRead} handles reads.
 */
public final class KvHandler {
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

    private final CollectionExecutor executor;

    public KvHandler(HttpSettings settings) {
        this.executor = new CollectionExecutor(settings);
    }

    public void get(WorkerCalls calls) {
        KvRead.start(KeyRequest.of(calls, ReadParameters.PARAMETERS), executor);
    }

    public void put(WorkerCalls calls) {
        KeyRequest request = KeyRequest.of(calls, PUT_PARAMETERS);
        Exchange exchange = calls.exchange();
        WriteParameters parameters = WriteParameters.of(exchange, request.query(), true);
        Representations.BodyFormat bodyFormat =
                Representations.bodyFormat(exchange, request.query().flag("raw"));
        Consumer<Value> store = value -> {
            var put = new Command.Put(
                    request.key(),
                    value,
                    parameters.condition(),
                    parameters.ttl().orElse(Lifetime.FOREVER));
            if (value.bytes().length() > Limits.MAX_VALUE_BYTES) {
                new LargeWrite(executor, request, put).start(parameters);
            } else {
                write(request, parameters.request(put));
            }
        };
        executor.readBody(exchange, bodyFormat.form(), body -> {
            Supplier<Value> value = () -> Representations.value(bodyFormat, body, executor.maxValueBytes());
            if (bodyFormat.form() != ValueForm.RAW) {
                executor.convert(exchange, body.length(), value, store);
            } else if (bodyFormat.contentType().equals(Value.DOCUMENT)) {
                executor.convert(exchange, body.length(), MAX_INLINE_DOCUMENT_BYTES, value, store);
            } else {
                store.accept(value.get());
            }
        });
    }

    public void delete(WorkerCalls calls) {
        KeyRequest request = KeyRequest.of(calls, DELETE_PARAMETERS);
        WriteParameters parameters = WriteParameters.of(calls.exchange(), request.query(), false);
        write(request, parameters.request(new Command.Delete(request.key(), parameters.condition())));
    }

    public void add(WorkerCalls calls) {
        KeyRequest request = KeyRequest.of(calls, ADD_PARAMETERS);
        long amount = amount(request.query());
        WriteParameters parameters = WriteParameters.of(calls.exchange(), request.query(), false);
        write(request, parameters.request(new Command.Add(request.key(), amount, parameters.condition())));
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

    public void patch(WorkerCalls calls) {
        if (MediaTypes.isMergePatch(calls.exchange().header(HttpHeaders.CONTENT_TYPE))) {
            new DocumentPatches(executor).handle(KeyRequest.of(calls, RequestKeys.parametersWith()));
        } else {
            expire(KeyRequest.of(calls, EXPIRE_PARAMETERS));
        }
    }

    private void expire(KeyRequest request) {
        WriteParameters parameters = WriteParameters.of(request.exchange(), request.query(), true);
        Lifetime ttl = parameters
                .ttl()
                .orElseThrow(() -> ProblemException.badRequest(
                        "PATCH changes a key's TTL and requires ?ttl=30s, for example, or ?ttl=none to"
                                + " remove the TTL. To change a JSON document, send Content-Type: "
                                + MediaTypes.MERGE_PATCH + "."));
        write(request, parameters.request(new Command.Retime(request.key(), ttl, parameters.condition())));
    }

    private static void write(KeyRequest request, WriteRequest write) {
        request.calls().write(write, outcome -> {
            if (WriteResponses.isMiss(write.command(), outcome)) {
                request.exchange().with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
                request.notFound(_ -> {});
            } else {
                WriteResponses.respond(request.exchange(), write, outcome);
            }
        });
    }
}

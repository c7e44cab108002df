package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Condition;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadOutcome.Served;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.platform.fault.InjectedFaults;
import io.quorate.redis.transfer.DocumentCommands;
import io.quorate.redis.transfer.TransferCommands;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * One {@code GET} or {@code HEAD} of {@code /kv/{key}}.
 *
 * @param condition the If-Match precondition
 * @param explains whether the client requested a trace
 */
record KvRead(KeyRequest request, CollectionExecutor executor, Condition condition, boolean explains, long sinceNanos) {
    private static final long NANOS_PER_MICRO = 1_000;

    static void start(KeyRequest request, CollectionExecutor executor) {
        ReadRequest read = ReadParameters.of(request.key(), request.query());
        boolean explains = request.query().flag(WriteParameters.EXPLAIN)
                && request.calls().service().map().partitions() > 0;
        Condition condition = EntityTags.required(request.exchange().list(HttpHeaders.IF_MATCH));
        var reads = new KvRead(request, executor, condition, explains, explains ? System.nanoTime() : 0);
        request.calls().read(read, request.calls().settings().requestTimeoutMillis(), reads::load);
    }

    /** A replica returns only the summary of a chunked string, and evaluates no path in a document. The leader is then asked. */
    private void load(ReadOutcome outcome) {
        Optional<Bytes> path = request.query().bytes(ReadParameters.PATH);
        if (outcome instanceof ReadOutcome.Found(Record summarized, Served served)
                && (path.isPresent()
                        || (bytesToLoad(summarized) > 0 && !request.exchange().prefers(KvHandler.MINIMAL)))) {
            Bytes key = request.key();
            AtomicCommand load =
                    path.isPresent() ? DocumentCommands.select(key, path.get()) : TransferCommands.load(key);
            executor.run(
                    request,
                    false,
                    bytesToLoad(summarized),
                    List.of(load),
                    replies -> respond(TransferCommands.record(replies.getFirst())
                            .<ReadOutcome>map(record -> new ReadOutcome.Found(record, served))
                            .orElseGet(() -> new ReadOutcome.Missing(served))));
        } else {
            respond(outcome);
        }
    }

    private long bytesToLoad(Record record) {
        return CollectionSummary.of(record.value())
                .filter(CollectionSummary::isChunked)
                .map(CollectionSummary::length)
                .filter(length -> length <= Representations.maxStringBytes(request.exchange()))
                .orElse(0L);
    }

    private void respond(ReadOutcome outcome) {
        Exchange exchange = request.exchange();
        if (outcome instanceof ReadOutcome.Found(Record record, Served _) && !condition.holds(Optional.of(record))) {
            WriteResponses.reject(exchange, new Outcome.ConditionFailed(record.revision()));
            return;
        }
        exchange.with(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        switch (outcome) {
            case ReadOutcome.Found(Record record, Served served) -> {
                served(exchange, served);
                // The headers describe a collection too, because the response to HEAD has no body.
                version(exchange, record);
                Representations.wrongType(request.key(), record.value())
                        .ifPresentOrElse(
                                rejection -> exchange.reject(
                                        rejection,
                                        Problems.NOT_APPLIED,
                                        json -> Representations.writeRecord(json, request.key(), record)),
                                () -> found(record, served));
            }
            case ReadOutcome.Missing(Served served) -> {
                served(exchange, served);
                request.notFound(explanation(served));
            }
            case ReadOutcome.NotServed(Problem problem, String detail) ->
                exchange.reject(ProblemException.of(problem, detail));
        }
    }

    /** A response with a trace is always JSON, regardless of the value's form, and never 304. */
    private void found(Record record, Served served) {
        Exchange exchange = request.exchange();
        MediaTypes.Preference preference =
                explains ? MediaTypes.Preference.JSON : MediaTypes.preference(exchange.header(HttpHeaders.ACCEPT));
        ValueForm form = Representations.responseForm(record.value(), preference);
        String tag = EntityTags.of(record, form);
        exchange.with(HttpHeaders.ETAG, tag);
        if (!explains && EntityTags.match(exchange.list(HttpHeaders.IF_NONE_MATCH), tag)) {
            exchange.empty(304);
        } else if (form == ValueForm.RAW) {
            Representations.respondWithBytes(exchange, record.value(), preference);
        } else {
            Consumer<JsonGenerator> explanation = explanation(served);
            executor.respond(exchange, record.value().bytes().length(), json -> {
                Representations.write(json, request.key(), record);
                explanation.accept(json);
            });
        }
    }

    /** Returns what writes the trace, on any thread: the gateway, the serving replica and the latency. */
    private Consumer<JsonGenerator> explanation(Served served) {
        if (!explains) {
            return _ -> {};
        }
        String gateway = request.calls().service().status().worker();
        int partition = request.calls().partitioning().of(request.key());
        return json -> {
            json.writeObjectPropertyStart(ExplanationJson.MEMBER);
            json.writeStringProperty("takenBy", gateway);
            json.writeStringProperty("servedBy", served.worker());
            json.writeStringProperty("role", served.role());
            json.writeNumberProperty("partition", partition);
            json.writeNumberProperty("term", served.applied().term());
            json.writeStringProperty("applied", served.applied().toString());
            json.writeStringProperty("consistency", consistencyName(served));
            served.stalenessMillis().ifPresent(millis -> json.writeNumberProperty("stalenessMillis", millis));
            json.writeNumberProperty("tookMicros", (System.nanoTime() - sinceNanos) / NANOS_PER_MICRO);
            json.writeEndObject();
        };
    }

    private static void version(Exchange exchange, Record record) {
        exchange.with(KvHeaders.REVISION, record.revision().toString());
        if (record.expiresMillis() != Record.NEVER) {
            exchange.with(KvHeaders.TTL, remainingTtl(record.expiresMillis()));
        }
        if (record.value().form() == ValueForm.RAW) {
            exchange.with(
                    KvHeaders.CONTENT_TYPE,
                    Value.isStorableType(record.value().contentType())
                            ? record.value().contentType()
                            : MediaTypes.OCTET_STREAM);
        }
    }

    /** At least {@code 1ms}, because a record that is returned has not expired. */
    static String remainingTtl(long expiresMillis) {
        return Math.max(1, expiresMillis - InjectedFaults.wallMillis()) + "ms";
    }

    private static void served(Exchange exchange, Served served) {
        exchange.with(KvHeaders.SERVED_BY, served.worker())
                .with(KvHeaders.ROLE, served.role())
                .with(KvHeaders.CONSISTENCY, consistencyName(served))
                .with(KvHeaders.APPLIED, served.applied().toString());
        served.stalenessMillis().ifPresent(millis -> exchange.with(KvHeaders.STALENESS, millis + "ms"));
    }

    private static String consistencyName(Served served) {
        return served.consistency().name().toLowerCase(Locale.ROOT);
    }
}

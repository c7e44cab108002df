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
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.platform.fault.InjectedFaults;
import io.quorate.redis.transfer.DocumentCommands;
import io.quorate.redis.transfer.TransferCommands;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** {@code GET} and {@code HEAD} of {@code /kv/{key}}. */
record KvReads(CollectionExecutor executor) {
    private static final long NANOS_PER_MICRO = 1_000;

    /**
     * @param condition the If-Match precondition
     * @param path what to select in a JSON document
     * @param explain present if the client requested a trace
     */
    private record Read(
            Exchange exchange,
            RequestKeys keys,
            ReadRequest request,
            Condition condition,
            Optional<Bytes> path,
            Optional<ReadTrace> explain) {
        Consumer<JsonGenerator> explanation(Served served) {
            return json -> explain.ifPresent(trace -> trace.write(json, served));
        }
    }

    /** The trace of a read: the gateway, the serving replica and the latency. */
    private record ReadTrace(String gateway, int partition, long sinceNanos) {
        void write(JsonGenerator json, Served served) {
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
        }
    }

    void handle(Exchange exchange) {
        RequestKeys keys = executor.calls(exchange).keys(ReadParameters.PARAMETERS);
        Bytes key = keys.inPath(exchange.path(), KvHandler.PREFIX);
        Query query = keys.query();
        ReadRequest request = ReadParameters.of(key, query);
        boolean explain = query.flag(WriteParameters.EXPLAIN);
        Condition condition = EntityTags.required(exchange.list(HttpHeaders.IF_MATCH));
        Read read = new Read(exchange, keys, request, condition, query.bytes(ReadParameters.PATH), trace(key, explain));
        executor.service
                .as(exchange.caller())
                .read(
                        request,
                        executor.settings.requestTimeoutMillis(),
                        exchange.guarded(outcome -> load(read, outcome)));
    }

    /** A replica returns only the summary of a chunked string, and evaluates no path. The leader is then asked. */
    private void load(Read read, ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Found(Record summarized, Served served)
                && (read.path().isPresent()
                        || (bytesToLoad(summarized, read.exchange()) > 0
                                && !KvHandler.MINIMAL.equals(read.exchange().header("Prefer"))))) {
            Bytes key = read.request().key();
            executor.run(
                    read.exchange(),
                    key,
                    false,
                    bytesToLoad(summarized, read.exchange()),
                    List.of(read.path()
                            .map(path -> DocumentCommands.select(key, path))
                            .orElseGet(() -> TransferCommands.load(key))),
                    replies -> respond(
                            read,
                            TransferCommands.record(replies.getFirst())
                                    .<ReadOutcome>map(record -> new ReadOutcome.Found(record, served))
                                    .orElseGet(() -> new ReadOutcome.Missing(served))));
        } else {
            respond(read, outcome);
        }
    }

    private static long bytesToLoad(Record record, Exchange exchange) {
        return CollectionSummary.of(record.value())
                .filter(CollectionSummary::isChunked)
                .map(CollectionSummary::length)
                .filter(length -> length <= Representations.maxStringBytes(exchange))
                .orElse(0L);
    }

    private Optional<ReadTrace> trace(Bytes key, boolean requested) {
        int partitions = executor.service.map().partitions();
        return requested && partitions > 0
                ? Optional.of(new ReadTrace(
                        executor.service.status().worker(),
                        executor.service.map().partitioning().of(key),
                        System.nanoTime()))
                : Optional.empty();
    }

    private void respond(Read read, ReadOutcome outcome) {
        Exchange exchange = read.exchange();
        if (outcome instanceof ReadOutcome.Found(Record record, Served _)
                && !read.condition().holds(Optional.of(record))) {
            WriteResponses.reject(exchange, new Outcome.ConditionFailed(record.revision()));
            return;
        }
        exchange.with(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        switch (outcome) {
            case ReadOutcome.Found(Record record, Served served) -> {
                served(exchange, served);
                Representations.wrongType(read.request().key(), record.value())
                        .ifPresentOrElse(
                                rejection -> collection(read, record, rejection), () -> found(read, record, served));
            }
            case ReadOutcome.Missing(Served served) -> {
                served(exchange, served);
                new DatabaseHints(executor.calls(exchange), read.keys().isDefault())
                        .keyNotFound(
                                read.request().key(),
                                rejection ->
                                        exchange.reject(rejection, Problems.NOT_APPLIED, read.explanation(served)));
            }
            case ReadOutcome.NotServed(Problem problem, String detail) ->
                exchange.reject(ProblemException.of(problem, detail));
        }
    }

    /** The headers describe the key too, because the response to HEAD has no body. */
    private static void collection(Read read, Record record, ProblemException rejection) {
        version(read.exchange(), record);
        read.exchange()
                .reject(
                        rejection,
                        Problems.NOT_APPLIED,
                        json -> Representations.writeRecord(json, read.request().key(), record));
    }

    /** A response with a trace is always JSON, regardless of the value's form, and never 304. */
    private void found(Read read, Record record, Served served) {
        Exchange exchange = read.exchange();
        MediaTypes.Preference preference = read.explain().isPresent()
                ? MediaTypes.Preference.JSON
                : MediaTypes.preference(exchange.header(HttpHeaders.ACCEPT));
        ValueForm form = Representations.responseForm(record.value(), preference);
        String tag = EntityTags.of(record, form);
        version(exchange.with(HttpHeaders.ETAG, tag), record);
        if (read.explain().isEmpty() && EntityTags.match(exchange.list(HttpHeaders.IF_NONE_MATCH), tag)) {
            exchange.empty(304);
        } else if (form == ValueForm.RAW) {
            Representations.respondWithBytes(exchange, record.value(), preference);
        } else {
            executor.respond(exchange, record.value().bytes().length(), json -> {
                Representations.write(json, read.request().key(), record);
                read.explanation(served).accept(json);
            });
        }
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

package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.scan.FanOut;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import io.quorate.redis.rdb.Payload;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** {@code /functions} and {@code /indexes/definitions}: the internal records that a copy of a cluster needs beside its keys. */
public final class DefinitionsHandler {
    private static final Bytes FUNCTIONS = InternalRecord.FUNCTIONS.in(Database.SHARDED);

    private DefinitionsHandler() {}

    public static void functions(WorkerCalls calls) {
        calls.exchange().query(List.of());
        read(calls, FUNCTIONS, found -> {
            Record dump = found.orElseThrow(
                    () -> ProblemException.of(Problem.KEY_NOT_FOUND, "The cluster has no libraries of functions."));
            calls.exchange()
                    .with(HttpHeaders.ETAG, EntityTags.of(dump.revision()))
                    .end(200, Value.OCTET_STREAM, dump.value().bytes());
        });
    }

    public static void putFunctions(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        WriteParameters parameters = WriteParameters.of(exchange, exchange.query(List.of()), false);
        if (parameters.condition().equals(Condition.ALWAYS)) {
            throw ProblemException.badRequest(
                    "This request replaces all libraries, and requires If-Match or If-None-Match: *. Nothing was written.");
        }
        exchange.readBody(Limits.MAX_VALUE_BYTES, dump -> {
            if (!Payload.isIntact(dump)) {
                throw ProblemException.badRequest("The body must be a payload of FUNCTION DUMP. Nothing was written.");
            }
            var put = new Command.Put(
                    FUNCTIONS, Value.raw(dump, Value.OCTET_STREAM), parameters.condition(), Lifetime.FOREVER);
            calls.write(parameters.request(put), outcome -> {
                if (outcome instanceof Outcome.Applied applied) {
                    WriteResponses.withOutcomeHeaders(exchange, applied)
                            .with(HttpHeaders.ETAG, EntityTags.of(applied.revision()))
                            .json(applied.existed() ? 200 : 201, json -> WriteResponses.writeAcks(json, applied));
                } else {
                    WriteResponses.reject(exchange, outcome);
                }
            });
        });
    }

    public static void indexes(WorkerCalls calls) {
        KeyPrefix selected = calls.keys(List.of(RequestKeys.DB)).prefixOrAll();
        Numbering numbering = calls.numbering();
        calls.authorize("read the indexes of", selected);
        Map<Integer, Record> catalogs = new TreeMap<>();
        BiConsumer<Database, Runnable> read =
                (database, done) -> read(calls, InternalRecord.INDEXES.in(database), catalog -> {
                    catalog.ifPresent(found -> catalogs.put(numbering.number(database), found));
                    done.run();
                });
        FanOut.run(
                Database.UNSHARDED.stream().filter(each -> selected.covers(each.prefix())),
                Database.COUNT,
                read,
                () -> respond(calls.exchange(), catalogs));
    }

    private static void respond(Exchange exchange, Map<Integer, Record> catalogs) {
        exchange.json(
                200,
                json -> ResponseJson.objects(json, "databases", catalogs.entrySet(), each -> {
                    json.writeNumberProperty(RequestKeys.DB, each.getKey());
                    json.writeBinaryProperty(
                            "catalogBase64", each.getValue().value().bytes().toArray());
                }));
    }

    private static void read(WorkerCalls calls, Bytes record, Consumer<Optional<Record>> next) {
        calls.read(
                ReadRequest.linearizable(record),
                calls.settings().requestTimeoutMillis(),
                outcome -> next.accept(
                        switch (outcome) {
                            case ReadOutcome.Found found -> Optional.of(found.record());
                            case ReadOutcome.Missing _ -> Optional.empty();
                            case ReadOutcome.NotServed(Problem problem, String detail) ->
                                throw ProblemException.of(problem, detail);
                        }));
    }
}

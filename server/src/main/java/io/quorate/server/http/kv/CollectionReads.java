package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ElementJson;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RunOutcome;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.Unit;
import io.quorate.core.redis.transfer.Elements;
import io.quorate.core.redis.transfer.TransferCommands;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import io.quorate.server.http.exchange.RequestKeys;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/** {@code GET} and {@code HEAD} of {@code /collections/{key}}: one page of a Redis collection, read at the leader. */
public final class CollectionReads {
    public static final String PREFIX = "/collections/";
    public static final List<String> PARAMETERS = List.of("cursor", "limit");
    private static final int DEFAULT_LIMIT = 1_000;

    private final WorkerService service;
    private final HttpSettings settings;

    public CollectionReads(WorkerService service, HttpSettings settings) {
        this.service = service;
        this.settings = settings;
    }

    public void handle(Exchange exchange) {
        exchange.route("/collections");
        switch (exchange.method()) {
            case "GET", "HEAD" -> read(exchange);
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD");
        }
    }

    private void read(Exchange exchange) {
        Bytes key = RequestKeys.of(exchange.path(), PREFIX);
        Query query = exchange.query(PARAMETERS);
        String cursor = query.text("cursor").orElse("0");
        if (!cursor.matches("\\d{1,18}")) {
            throw ProblemException.badRequest("Invalid cursor. Read the collection again without a cursor.");
        }
        int limit = query.number("limit", 1, Elements.MAX_LIMIT, DEFAULT_LIMIT);
        if (!exchange.permissions().canRead(key)) {
            throw ProblemException.of(settings.access().deny(exchange.caller(), "read " + key));
        }
        service.as(exchange.caller())
                .run(
                        request(key, TransferCommands.read(key, Long.parseLong(cursor), limit)),
                        settings.requestTimeoutMillis(),
                        exchange.guarded(outcome -> respond(exchange, key, page(key, outcome))));
    }

    private RunRequest request(Bytes key, Unit unit) {
        int partitions = service.map().partitions();
        if (partitions == 0 || service.featureLevel().isEmpty()) {
            throw ProblemException.withoutMap();
        }
        if (service.featureLevel().getAsInt() < FeatureLevel.V0_3) {
            throw ProblemException.badRequest(
                    "The cluster has no collections until all of its nodes run release 0.3.0 or later.");
        }
        return new RunRequest(
                new Partitioning(partitions).of(key),
                partitions,
                0,
                settings.maxValueBytes(),
                false,
                List.of(unit),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private static TransferCommands.Page page(Bytes key, RunOutcome outcome) {
        Reply reply = switch (outcome) {
            case RunOutcome.Done done -> done.replies().getFirst();
            case RunOutcome.NotServed(Problem problem, String detail) -> throw ProblemException.of(problem, detail);
            case RunOutcome.Unknown _, RunOutcome.ScriptMissing _, RunOutcome.Blocked _, RunOutcome.Woken _ ->
                throw ProblemException.of(Problem.DEADLINE, "the leader did not respond in time");
        };
        if (reply instanceof Reply.Null) {
            throw ProblemException.of(Problem.KEY_NOT_FOUND, "Key '" + key + "' does not exist.");
        }
        if (reply instanceof Reply.Failure(String text)) {
            throw switch (text.split(" ", 2)[0]) {
                case "WRONGTYPE" ->
                    ProblemException.badRequest(
                            "Key '" + key + "' holds a string, not a collection. Read it with GET /kv/{key}.");
                case "NOPERM" -> ProblemException.of(Problem.FORBIDDEN, "This user may not read key '" + key + "'.");
                default -> ProblemException.of(Problem.INTERNAL, text);
            };
        }
        return TransferCommands.page(reply);
    }

    private static void respond(Exchange exchange, Bytes key, TransferCommands.Page page) {
        exchange.with(HttpHeaders.ETAG, "\"" + page.revision() + '"')
                .with(KvHeaders.REVISION, page.revision().toString());
        if (page.expiresMillis() != Record.NEVER) {
            exchange.with(KvHeaders.TTL, KvReads.remainingTtl(page.expiresMillis()));
        }
        exchange.json(200, json -> {
            ResponseJson.bytes(json, "key", key);
            json.writeStringProperty("type", page.type());
            json.writeNumberProperty("length", page.length());
            json.writeStringProperty("revision", page.revision().toString());
            if (page.expiresMillis() != Record.NEVER) {
                json.writeNumberProperty("expiresMillis", page.expiresMillis());
            }
            json.writeName("elements").writeRawValue(ElementJson.write(page.elements()));
            if (page.next() != 0) {
                json.writeStringProperty("cursor", Long.toString(page.next()));
            }
        });
    }
}

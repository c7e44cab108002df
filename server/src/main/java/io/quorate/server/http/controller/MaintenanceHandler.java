package io.quorate.server.http.controller;

import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ChangePlan.Change;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.core.port.SalvagePlan;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/** {@code /ui/api/events}, {@code /admin/plan} and {@code /admin/salvage}: what happened, what a change would cost, and the way out of a loss. */
final class MaintenanceHandler {
    private static final int MAX_BODY_BYTES = 1 << 16;
    private static final DateTimeFormatter WITH_MILLIS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);
    private static final List<String> PARAMETERS = List.of("drain", "replicas", "writeQuorum", "lostZone");

    private final ControllerService service;

    MaintenanceHandler(ControllerService service) {
        this.service = service;
    }

    void events(Exchange exchange) {
        exchange.json(
                200,
                json -> ResponseJson.objects(json, "events", service.events(), event -> {
                    json.writeStringProperty("time", WITH_MILLIS.format(Instant.ofEpochMilli(event.atMillis())));
                    json.writeStringProperty("kind", word(event.kind()));
                    json.writeStringProperty("who", event.who());
                    json.writeNumberProperty("partitions", event.partitions());
                    json.writeStringProperty("what", event.what());
                    json.writeStringProperty("why", event.why());
                }));
    }

    void plan(Exchange exchange) {
        ChangePlan plan = service.plan(question(exchange.query(PARAMETERS)));
        refuse(plan.problem());
        exchange.json(200, json -> {
            json.writeNumberProperty("partitions", service.map().partitions());
            json.writeNumberProperty("bytes", plan.bytes());
            json.writeNumberProperty("millis", plan.millis());
            ResponseJson.objects(json, "steps", plan.steps(), step -> {
                json.writeNumberProperty("partition", step.partition());
                ResponseJson.strings(json, "from", step.from());
                ResponseJson.strings(json, "to", step.to());
                json.writeNumberProperty("bytes", step.bytes());
                json.writeStringProperty("writes", word(step.writes()));
                json.writeNumberProperty("lacking", step.missingReplicas());
            });
        });
    }

    private static Change question(Query query) {
        List<Change> asked = new ArrayList<>();
        query.text("drain").ifPresent(ids -> asked.add(new Change.Drain(List.of(ids.split(",", -1)))));
        query.text("lostZone").ifPresent(zone -> asked.add(new Change.LoseZone(zone)));
        SettingChange change = new SettingChange(number(query, "replicas"), number(query, "writeQuorum"));
        if (change.replicas().isPresent() || change.writeQuorum().isPresent()) {
            asked.add(new Change.Configure(change));
        }
        if (asked.size() != 1) {
            throw ProblemException.badRequest(
                    "Ask about one change: ?drain=w2,w3, ?replicas=4&writeQuorum=3 or ?lostZone=rack-1.");
        }
        return asked.getFirst();
    }

    private static Optional<Integer> number(Query query, String name) {
        return query.text(name).map(_ -> query.number(name, 1, Limits.MAX_REPLICAS, 1));
    }

    void salvage(Exchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> exchange.json(200, json -> write(json, service.salvagePlan()));
            case "POST" ->
                AdminHandler.readJson(exchange, MAX_BODY_BYTES, body -> confirm(exchange, body.path("gone")));
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD, POST");
        }
    }

    private void confirm(Exchange exchange, JsonNode named) {
        if (!named.isArray() || !named.valueStream().allMatch(JsonNode::isString)) {
            throw ProblemException.badRequest(
                    "The body is {\"gone\": [\"w2\", \"w3\"]}, with the workers that GET /admin/salvage names.");
        }
        if (!service.status().active()) {
            throw ProblemException.of(
                    Problem.NOT_READY,
                    ActiveControllerProxy.notActive(service.status().activeController()));
        }
        List<String> gone = named.valueStream().map(JsonNode::stringValue).toList();
        SalvagePlan plan = service.salvagePlan();
        exchange.auditDetail("lost " + word(plan.kind()) + ", gone " + gone + ", partitions "
                + plan.losses().stream().map(SalvagePlan.Loss::partition).toList());
        service.salvage(gone, exchange.guarded(problem -> {
            refuse(problem);
            exchange.json(200, json -> write(json, plan));
        }));
    }

    private static void write(JsonGenerator json, SalvagePlan plan) {
        json.writeStringProperty("lost", word(plan.kind()));
        ResponseJson.orNull(json, "problem", plan.problem());
        ResponseJson.strings(json, "gone", plan.gone());
        ResponseJson.strings(json, "warnings", plan.warnings());
        ResponseJson.objects(json, "losses", plan.losses(), loss -> {
            json.writeNumberProperty("partition", loss.partition());
            json.writeNumberProperty("committedIndex", loss.committedIndex());
            ResponseJson.objects(json, "survivors", loss.survivors(), survivor -> {
                json.writeStringProperty("worker", survivor.worker());
                json.writeNumberProperty("term", survivor.last().term());
                json.writeNumberProperty("index", survivor.last().index());
                json.writeBooleanProperty("damaged", survivor.damaged());
            });
        });
    }

    /** Writes the drains that are under way and the marks that salvages have left. */
    static void write(JsonGenerator json, Maintenance maintenance) {
        ResponseJson.strings(json, "draining", maintenance.draining());
        ResponseJson.strings(json, "drained", maintenance.drained());
        ResponseJson.strings(json, "warnings", maintenance.warnings());
        json.writeBooleanProperty("awaitsSalvage", maintenance.awaitsSalvage());
        ResponseJson.objects(json, "salvages", maintenance.salvages(), mark -> {
            json.writeStringProperty("lost", word(mark.kind()));
            json.writeStringProperty(
                    "time",
                    Instant.ofEpochMilli(mark.atMillis())
                            .truncatedTo(ChronoUnit.SECONDS)
                            .toString());
            ResponseJson.strings(json, "gone", mark.lostWorkers());
            json.writeArrayPropertyStart("partitions");
            mark.partitions().forEach(json::writeNumber);
            json.writeEndArray();
        });
    }

    private static void refuse(Optional<String> problem) {
        if (problem.isPresent()) {
            throw ProblemException.badRequest(problem.get() + ".");
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

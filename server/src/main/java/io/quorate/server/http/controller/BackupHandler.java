package io.quorate.server.http.controller;

import io.quorate.core.backup.RestorePoint;
import io.quorate.core.port.BackupService;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** {@code /admin/backup} and {@code /admin/restore}. Every answer says how both stand. */
final class BackupHandler {
    private static final int MAX_BODY_BYTES = 4_096;
    private static final long EVERY_SECONDS = 6 * 3_600;
    private static final long BYTES_PER_SECOND = 32 << 20;
    private static final String START_FORM =
            "The body is {\"target\": \"/mnt/backup\", \"everySeconds\": 21600, \"bytesPerSecond\": 33554432}."
                    + " The numbers are positive, and may be left out.";
    private static final String RESTORE_FORM =
            "The body is {\"target\": \"/mnt/backup\"} with either \"page\" and \"mark\", as 'quorate backup list -o"
                    + " json' shows them, or \"users\": true.";

    private final BackupService service;

    BackupHandler(BackupService service) {
        this.service = service;
    }

    void backup(Exchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> service.flush(() -> answering(exchange).accept(Optional.empty()));
            case "POST" -> AdminHandler.readJson(exchange, MAX_BODY_BYTES, body -> start(exchange, body));
            case "DELETE" -> service.stop(answering(exchange));
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD, POST, DELETE");
        }
    }

    private void start(Exchange exchange, JsonNode body) {
        String target = target(exchange, body, Set.of("target", "everySeconds", "bytesPerSecond"), START_FORM);
        service.start(
                target,
                positive(body.path("everySeconds"), EVERY_SECONDS) * 1_000,
                positive(body.path("bytesPerSecond"), BYTES_PER_SECOND),
                answering(exchange));
    }

    private static long positive(JsonNode number, long fallback) {
        if (!number.isMissingNode() && (!number.isInt() || number.intValue() < 1)) {
            throw ProblemException.badRequest(START_FORM);
        }
        return number.asLong(fallback);
    }

    void restore(Exchange exchange) {
        AdminHandler.readJson(exchange, MAX_BODY_BYTES, body -> {
            JsonNode mark = body.path("mark");
            if (body.path("users").booleanValue(false)) {
                service.restoreUsers(
                        target(exchange, body, Set.of("target", "users"), RESTORE_FORM), answering(exchange));
            } else if (body.path("page").isString() && mark.isInt() && mark.intValue() >= 0) {
                String target = target(exchange, body, Set.of("target", "page", "mark"), RESTORE_FORM);
                service.restore(
                        target,
                        new RestorePoint.Location(body.path("page").stringValue(), mark.intValue()),
                        answering(exchange));
            } else {
                throw ProblemException.badRequest(RESTORE_FORM);
            }
        });
    }

    private static String target(Exchange exchange, JsonNode body, Set<String> members, String form) {
        if (!body.path("target").isString() || !members.containsAll(body.propertyNames())) {
            throw ProblemException.badRequest(form);
        }
        String target = body.path("target").stringValue();
        // An address with credentials is refused, and must not get into the audit log on the way.
        exchange.auditDetail(target.matches("(?s)[^/].*[@?].*") ? "" : body);
        return target;
    }

    private Consumer<Optional<String>> answering(Exchange exchange) {
        return exchange.guarded(reason -> {
            if (reason.isPresent()) {
                throw ProblemException.badRequest(reason.get() + ".");
            }
            answer(exchange);
        });
    }

    private void answer(Exchange exchange) {
        BackupService.Status status = service.status();
        exchange.json(200, json -> {
            status.state().plan().ifPresent(plan -> {
                json.writeObjectPropertyStart("backup");
                json.writeStringProperty("target", plan.target());
                json.writeNumberProperty("everySeconds", plan.everyMillis() / 1_000);
                json.writeNumberProperty("bytesPerSecond", plan.bytesPerSecond());
                json.writeStringProperty(
                        "started", Instant.ofEpochMilli(plan.startedMillis()).toString());
                status.newest()
                        .ifPresent(mark -> json.writeStringProperty(
                                "newest",
                                Instant.ofEpochMilli(mark.endedMillis()).toString()));
                json.writeNumberProperty("lagMillis", status.lagMillis());
                json.writeNumberProperty("copiesDue", status.copiesDue());
                json.writeNumberProperty("spooledBytes", status.spooledBytes());
                json.writeEndObject();
            });
            status.state().restore().ifPresent(restore -> {
                json.writeObjectPropertyStart("restore");
                json.writeStringProperty("target", restore.target());
                json.writeNumberProperty("term", restore.position().term());
                json.writeStringProperty("stage", restore.stage().name().toLowerCase(Locale.ROOT));
                json.writeNumberProperty("replicasLeft", status.replicasLeft());
                json.writeStringProperty("refusal", restore.rejection());
                json.writeEndObject();
            });
            ResponseJson.strings(json, "problems", status.problems());
        });
    }
}

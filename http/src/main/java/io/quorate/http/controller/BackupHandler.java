package io.quorate.http.controller;

import static io.quorate.http.controller.JsonBody.onSuccess;

import io.quorate.core.backup.RestorePoint;
import io.quorate.core.port.BackupService;
import io.quorate.http.controller.AdminApi.StartBackup;
import io.quorate.http.controller.AdminApi.StartRestore;
import io.quorate.http.exchange.Exchange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Handles {@code /admin/backup} and {@code /admin/restore}. Every response has the status of both. */
final class BackupHandler {
    private static final int DEFAULT_EVERY_SECONDS = 6 * 3_600;
    private static final int DEFAULT_BYTES_PER_SECOND = 32 << 20;
    private static final JsonBody<StartBackup> BACKUP = new JsonBody<>(
            StartBackup.class,
            JsonBody.SMALL,
            "{\"target\": \"/mnt/backup\", \"everySeconds\": 21600, \"bytesPerSecond\": 33554432}; the numbers are"
                    + " positive and optional");
    private static final JsonBody<StartRestore> RESTORE = new JsonBody<>(
            StartRestore.class,
            JsonBody.SMALL,
            "{\"target\": \"/mnt/backup\"} with either \"page\" and \"mark\" from 'quorate backup list -o json', or"
                    + " \"users\": true");

    private final BackupService service;

    BackupHandler(BackupService service) {
        this.service = service;
    }

    void status(Exchange exchange) {
        service.flush(() -> respondWithStatus(exchange).accept(Optional.empty()));
    }

    AdminApi.BackupStatus current() {
        return response(service.status());
    }

    /** The body of {@code /ui/api/backup}. */
    record Overview(AdminApi.BackupStatus status, Optional<BackupService.Timeline> timeline) {}

    /** Unlike {@link #status}, this does not make an idle cluster write its restore points, so it may be polled. */
    void overview(Exchange exchange) {
        boolean withTimeline = exchange.query(List.of("timeline")).flag("timeline");
        exchange.respond(
                new Overview(response(service.status()), withTimeline ? service.timeline() : Optional.empty()));
    }

    void start(Exchange exchange) {
        BACKUP.read(exchange, (request, json) -> {
            audit(exchange, request.target(), json);
            int everySeconds = request.everySeconds().orElse(DEFAULT_EVERY_SECONDS);
            int bytesPerSecond = request.bytesPerSecond().orElse(DEFAULT_BYTES_PER_SECOND);
            BACKUP.require(everySeconds > 0 && bytesPerSecond > 0);
            service.start(request.target(), everySeconds * 1_000L, bytesPerSecond, respondWithStatus(exchange));
        });
    }

    void stop(Exchange exchange) {
        service.stop(respondWithStatus(exchange));
    }

    void restore(Exchange exchange) {
        RESTORE.read(exchange, (request, json) -> {
            audit(exchange, request.target(), json);
            if (request.users().isPresent()) {
                RESTORE.require(request.users().get()
                        && request.page().isEmpty()
                        && request.mark().isEmpty());
                service.restoreUsers(request.target(), respondWithStatus(exchange));
            } else {
                RestorePoint.Location location = new RestorePoint.Location(
                        request.page().orElseThrow(RESTORE::invalid),
                        request.mark().filter(mark -> mark >= 0).orElseThrow(RESTORE::invalid));
                service.restore(request.target(), location, respondWithStatus(exchange));
            }
        });
    }

    /** A URL with embedded credentials is rejected later, and must not reach the audit log. */
    private static void audit(Exchange exchange, String target, JsonNode json) {
        exchange.auditDetail(target.matches("(?s)[^/].*[@?].*") ? "" : json);
    }

    private Consumer<Optional<String>> respondWithStatus(Exchange exchange) {
        return onSuccess(exchange, () -> exchange.respond(response(service.status())));
    }

    private static AdminApi.BackupStatus response(BackupService.Status status) {
        Optional<AdminApi.Backup> backup = status.state()
                .plan()
                .map(plan -> new AdminApi.Backup(
                        plan.target(),
                        plan.everyMillis() / 1_000,
                        plan.bytesPerSecond(),
                        Instant.ofEpochMilli(plan.startedMillis()).toString(),
                        status.newest()
                                .map(point -> Instant.ofEpochMilli(point.endedMillis())
                                        .toString()),
                        status.lagMillis(),
                        status.copiesDue(),
                        status.spooledBytes()));
        Optional<AdminApi.Restore> restore = status.state()
                .restore()
                .map(last -> new AdminApi.Restore(
                        last.target(),
                        last.position().term(),
                        AdminJson.name(last.stage()),
                        status.replicasLeft(),
                        last.rejection()));
        return new AdminApi.BackupStatus(backup, restore, status.problems());
    }
}

package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.core.cluster.LoopId;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate compact}. */
@Command(
        name = "compact",
        description = {
            "Frees the disk space of deleted and overwritten data, on one worker after another.",
            "Ctrl-C stops waiting; the current worker continues."
        })
public final class CompactCommand extends AdminCommand {
    private static final long POLL_MILLIS = 250;
    private static final Duration MAX_WAIT = Duration.ofHours(12);

    @Parameters(paramLabel = "ID", description = "The workers. Default: all.")
    private List<String> ids = List.of();

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        List<AdminApi.Worker> workers = selected(admin.workers(), ids);
        for (AdminApi.Worker worker : workers) {
            out.note("compacting " + worker.id() + "…");
            if (isRunning(admin, worker, "POST")
                    && AdminClient.poll(
                            () -> isRunning(admin, worker, "GET"), running -> !running, POLL_MILLIS, MAX_WAIT)) {
                throw new CommandFailedException("Worker " + worker.id() + " is still compacting. See its log.");
            }
        }
        List<String> compacted = workers.stream().map(AdminApi.Worker::id).toList();
        out.print("compacted: " + String.join(", ", compacted), Map.of("workers", compacted));
    }

    /** Returns the first loop of each worker, which answers for the others. */
    static List<AdminApi.Worker> selected(List<AdminApi.Worker> all, List<String> ids) throws CommandFailedException {
        List<AdminApi.Worker> workers = all.stream()
                .filter(worker -> LoopId.of(worker.id()).isFirst() && (ids.isEmpty() || ids.contains(worker.id())))
                .toList();
        for (String id : ids) {
            if (workers.stream().noneMatch(worker -> worker.id().equals(id))) {
                throw CommandFailedException.usage("There is no worker '" + id + "'. 'quorate status' lists them.");
            }
        }
        for (AdminApi.Worker worker : workers) {
            if (!worker.up()) {
                throw new CommandFailedException("Worker " + worker.id()
                        + " is " + worker.status()
                        + ". Nothing was compacted; name the other workers to compact those.");
            }
        }
        return workers;
    }

    private static boolean isRunning(AdminClient admin, AdminApi.Worker worker, String method)
            throws RequestFailedException {
        Http.Request request = new Http.Request(method, "/compact", Optional.empty());
        return admin.worker(List.of(worker.address()), request)
                .json()
                .path("running")
                .asBoolean();
    }
}

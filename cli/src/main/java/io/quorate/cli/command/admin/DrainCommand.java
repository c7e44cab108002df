package io.quorate.cli.command.admin;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate drain}: workers give their replicas to others, so that they can be stopped for good. */
@Command(
        name = "drain",
        description = {
            "Moves all replicas of workers to others, and waits until that is done.",
            "Ctrl-C ends the waiting, not the moves. A drained worker is forgotten once it is stopped."
        })
public final class DrainCommand extends ClientCommand {
    private static final long POLL_MILLIS = 500;
    private static final int MAX_POLLS_WITHOUT_PROGRESS = 120;

    @Parameters(paramLabel = "ID", description = "The workers.")
    private List<String> workers = List.of();

    @Option(names = "--cancel", description = "Lets them stay, and gives them replicas again.")
    private boolean cancel;

    @Option(
            names = "--plan",
            description = "Only says what would move, how long it would take, and which keys would wait.")
    private boolean plan;

    @Option(
            names = "--lost-zone",
            paramLabel = "ZONE",
            description = "With --plan, in place of workers: as if all of that zone or region were lost at once.")
    private @Nullable String zone;

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        if (workers.isEmpty() == (zone == null) || (plan ? cancel : zone != null)) {
            throw CommandFailedException.usage(
                    "Name the workers, with --plan, --cancel or neither; or say --plan --lost-zone ZONE.");
        }
        if (plan) {
            PlanText.print(
                    zone == null
                            ? PlanText.ask(client, "drain", String.join(",", workers))
                            : PlanText.ask(client, "lostZone", zone),
                    out);
            return;
        }
        JsonNode answer = client.post("/admin/drain", Map.of("workers", workers, "leave", !cancel));
        out.print(
                cancel ? String.join(", ", workers) + (workers.size() == 1 ? " stays" : " stay") : follow(client, out),
                answer);
    }

    /** Shows the progress until nothing moves any more; answers the last line. */
    private String follow(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        DrainProgress progress = new DrainProgress();
        for (int polls = 0; polls < MAX_POLLS_WITHOUT_PROGRESS; polls++) {
            try {
                List<String> needed = needed(client);
                if (needed.isEmpty()) {
                    return "drained: " + String.join(", ", workers) + "; stop " + (workers.size() == 1 ? "it" : "them")
                            + " now";
                }
                Optional<String> line = progress.update(
                        PlanText.ask(client, "drain", String.join(",", needed)),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                line.ifPresent(out::note);
                polls = line.isPresent() ? 0 : polls;
            } catch (RequestFailedException refused) {
                // Another controller may be taking over.
                if (polls == MAX_POLLS_WITHOUT_PROGRESS - 1) {
                    throw refused.withAdvice("The drain goes on by itself.");
                }
            }
            Pause.millis(POLL_MILLIS);
        }
        throw new CommandFailedException(
                "Nothing has moved for a minute: 'quorate status' says why. It goes on by itself.");
    }

    /** The workers that cannot be stopped yet. */
    private List<String> needed(ClusterClient client) throws RequestFailedException, CommandFailedException {
        JsonNode summary = client.controller("/partitions").path("summary");
        List<String> needed = new ArrayList<>(workers);
        needed.retainAll(client.controller("/workers").findValuesAsString("id"));
        needed.removeAll(PlanText.texts(summary.path("drained")));
        if (summary.has("draining") && !PlanText.texts(summary.path("draining")).containsAll(needed)) {
            throw new CommandFailedException("The drain was called off.");
        }
        return needed;
    }
}

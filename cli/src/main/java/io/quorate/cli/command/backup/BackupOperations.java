package io.quorate.cli.command.backup;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.transfer.Patience;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.controller.backup.BackupScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Asks a controller for a backup or a restore, and waits until that has come about. */
public final class BackupOperations {
    static final String PATH = "/admin/backup";

    private static final long POLL_MILLIS = 100;
    private static final int POLLS_PER_PROGRESS_LINE = 20;

    /** For so many looks without progress a problem may pass by itself. */
    private static final int SHORT_WAIT_POLLS = 80;

    /** For so many looks in a row the controllers may be away, or partitions without leaders. */
    private static final int LONG_WAIT_POLLS = 600;

    /** An older restore point is in the target, even if the clocks differ by minutes. */
    private static final Duration MAYBE_DEFERRED = Duration.ofMinutes(5);

    private final ClusterClient client;
    private final Consumer<String> notes;

    /** @param notes told the progress now and then */
    public BackupOperations(ClusterClient client, Consumer<String> notes) {
        this.client = client;
        this.notes = notes;
    }

    /** Returns how the backup stands once a moment after its start can be restored. */
    public JsonNode start(Map<String, ?> body) throws RequestFailedException, CommandFailedException {
        Instant started = time(post(PATH, body).at("/backup/started"));
        return until(
                status -> !status.has("backup")
                        || (status.at("/backup/copiesDue").asInt(0) == 0
                                && newest(status).isAfter(started)),
                status -> status.at("/backup/copiesDue").asInt(0) + " partitions to copy",
                "The backup keeps trying; 'quorate backup stop' ends it.");
    }

    /** Gives the backup some seconds to get what was written so far; returns how it stood last. */
    public JsonNode stop() throws RequestFailedException {
        JsonNode first = client.controller(PATH);
        Instant now = newest(first).plusMillis(first.at("/backup/lagMillis").asLong(0) + BackupScheduler.ROUND_MILLIS);
        JsonNode last = briefly(
                PATH,
                SHORT_WAIT_POLLS,
                status -> !status.has("backup") || newest(status).isAfter(now));
        client.delete(PATH);
        if (last.has("backup") && !newest(last).isAfter(now)) {
            notes.accept("The backup had not caught up: what was written after its last moment is not in it.");
        }
        return last;
    }

    private static Instant newest(JsonNode status) {
        return time(status.at("/backup/newest"));
    }

    private static Instant time(JsonNode text) {
        return text.isString() ? Instant.parse(text.stringValue()) : Instant.EPOCH;
    }

    /** An idle cluster defers its latest restore points, and writes them when it is asked for the backup's status. */
    void flushFor(Instant time) {
        if (Duration.between(time, Instant.now()).compareTo(MAYBE_DEFERRED) < 0) {
            try {
                client.controller(PATH);
            } catch (RequestFailedException unavailable) {
                // The restore uses what the target has, and refuses a time beyond that.
            }
        }
    }

    /** Returns once the cluster serves the mark's state. */
    public void restore(String target, RestorePoint.Location mark)
            throws RequestFailedException, CommandFailedException {
        JsonNode term = post("/admin/restore", Map.of("target", target, "page", mark.page(), "mark", mark.number()))
                .at("/restore/term");
        JsonNode restore = until(
                        status -> List.of("done", "refused")
                                .contains(status.at("/restore/stage").asString("")),
                        status -> BackupText.stage(status.path("restore")),
                        "The cluster keeps trying, and serves nobody meanwhile; another restore takes this one's"
                                + " place.")
                .path("restore");
        if (!restore.path("term").equals(term)) {
            throw new CommandFailedException("Another restore has taken this one's place.");
        }
        if (!restore.path("refusal").asString("").isEmpty()) {
            throw new CommandFailedException("Not restored: "
                    + Sentence.terminated(restore.path("refusal").asString("")));
        }
        briefly(
                "/partitions",
                LONG_WAIT_POLLS,
                all -> all.at("/summary/leaderless").asInt(0) == 0);
    }

    void restoreUsers(String target) throws RequestFailedException {
        post("/admin/restore", Map.of("target", target, "users", true));
    }

    /** A cluster that was just started takes some seconds to find its level. */
    private JsonNode post(String path, Map<String, ?> body) throws RequestFailedException {
        briefly(
                "/health",
                SHORT_WAIT_POLLS,
                health -> health.path("clusterLevel").asInt(BackupState.LEVEL) >= BackupState.LEVEL);
        return client.post(path, body);
    }

    /** The first answer that is as wanted, or the last one. */
    private JsonNode briefly(String path, int polls, Predicate<JsonNode> wanted) throws RequestFailedException {
        JsonNode answer = client.controller(path);
        for (int poll = 0; poll < polls && !wanted.test(answer) && Pause.millis(POLL_MILLIS); poll++) {
            answer = lookAgain(path);
        }
        return answer;
    }

    private JsonNode until(Predicate<JsonNode> done, Function<JsonNode, String> progress, String advice)
            throws RequestFailedException, CommandFailedException {
        String noted = "";
        String reached = "";
        int troubled = 0;
        for (long poll = 1; Pause.millis(POLL_MILLIS); poll++) {
            JsonNode status = lookAgain(PATH);
            if (done.test(status)) {
                return status;
            }
            if (!progress.apply(status).equals(reached)) {
                reached = progress.apply(status);
                troubled = 0;
            }
            // A problem is gone during each new attempt, so looks without one do not start the count again.
            troubled += status.path("problems").isEmpty() ? 0 : 1;
            if (troubled > SHORT_WAIT_POLLS) {
                throw new CommandFailedException("Held up by "
                        + Sentence.terminated(status.at("/problems/0").asString("")) + " " + advice);
            }
            if (poll % POLLS_PER_PROGRESS_LINE == 0 && !reached.equals(noted)) {
                noted = reached;
                notes.accept(noted);
            }
        }
        throw new CommandFailedException("Interrupted; the cluster goes on by itself.");
    }

    /** Sits a change of the active controller out. */
    private JsonNode lookAgain(String path) throws RequestFailedException {
        for (int poll = 0; ; poll++) {
            try {
                return client.controller(path);
            } catch (RequestFailedException refused) {
                if (poll == LONG_WAIT_POLLS || !Patience.passes(refused.exitCode()) || !Pause.millis(POLL_MILLIS)) {
                    throw refused;
                }
            }
        }
    }
}

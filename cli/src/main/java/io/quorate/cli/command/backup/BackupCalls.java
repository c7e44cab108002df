package io.quorate.cli.command.backup;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.Pause;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.transfer.Patience;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.Mark;
import io.quorate.core.controller.backup.BackupRounds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Asks a controller for a backup or a restore, and waits until that has come about. */
public final class BackupCalls {
    static final String PATH = "/admin/backup";

    private static final long LOOK_MILLIS = 100;
    private static final int LOOKS_PER_NOTE = 20;

    /** For so many looks without progress a problem may pass by itself. */
    private static final int PATIENT_LOOKS = 80;

    /** For so many looks in a row the controllers may be away, or partitions without leaders. */
    private static final int LONG_LOOKS = 600;

    /** An older restore point is in the target, even if the clocks differ by minutes. */
    private static final Duration MAYBE_DEFERRED = Duration.ofMinutes(5);

    private final ClusterClient client;
    private final Consumer<String> notes;

    /** @param notes told the progress now and then */
    public BackupCalls(ClusterClient client, Consumer<String> notes) {
        this.client = client;
        this.notes = notes;
    }

    /** Returns how the backup stands once a moment after its start can be restored. */
    public JsonNode start(Map<String, ?> body) throws AnswerRefusedException, CommandRefusedException {
        Instant started = time(post(PATH, body).at("/backup/started"));
        return until(
                standing -> !standing.has("backup")
                        || (standing.at("/backup/copiesDue").asInt(0) == 0
                                && newest(standing).isAfter(started)),
                standing -> standing.at("/backup/copiesDue").asInt(0) + " partitions to copy",
                "The backup keeps trying; 'quorate backup stop' ends it.");
    }

    /** Gives the backup some seconds to get what was written so far; returns how it stood last. */
    public JsonNode stop() throws AnswerRefusedException {
        JsonNode first = client.controller(PATH);
        Instant now = newest(first).plusMillis(first.at("/backup/lagMillis").asLong(0) + BackupRounds.ROUND_MILLIS);
        JsonNode last = briefly(
                PATH,
                PATIENT_LOOKS,
                standing -> !standing.has("backup") || newest(standing).isAfter(now));
        client.delete(PATH);
        if (last.has("backup") && !newest(last).isAfter(now)) {
            notes.accept("The backup had not caught up: what was written after its last moment is not in it.");
        }
        return last;
    }

    private static Instant newest(JsonNode standing) {
        return time(standing.at("/backup/newest"));
    }

    private static Instant time(JsonNode text) {
        return text.isString() ? Instant.parse(text.stringValue()) : Instant.EPOCH;
    }

    /** An idle cluster defers its latest restore points, and writes them when it is asked for the backup's status. */
    void flushFor(Instant time) {
        if (Duration.between(time, Instant.now()).compareTo(MAYBE_DEFERRED) < 0) {
            try {
                client.controller(PATH);
            } catch (AnswerRefusedException unavailable) {
                // The restore uses what the target has, and refuses a time beyond that.
            }
        }
    }

    /** Returns once the cluster serves the mark's state. */
    public void restore(String target, Mark.Place mark) throws AnswerRefusedException, CommandRefusedException {
        JsonNode term = post("/admin/restore", Map.of("target", target, "page", mark.page(), "mark", mark.number()))
                .at("/restore/term");
        JsonNode restore = until(
                        standing -> List.of("done", "refused")
                                .contains(standing.at("/restore/stage").asString("")),
                        standing -> BackupText.stage(standing.path("restore")),
                        "The cluster keeps trying, and serves nobody meanwhile; another restore takes this one's"
                                + " place.")
                .path("restore");
        if (!restore.path("term").equals(term)) {
            throw new CommandRefusedException("Another restore has taken this one's place.");
        }
        if (!restore.path("refusal").asString("").isEmpty()) {
            throw new CommandRefusedException(
                    "Not restored: " + Sentence.ended(restore.path("refusal").asString("")));
        }
        briefly("/partitions", LONG_LOOKS, all -> all.at("/summary/leaderless").asInt(0) == 0);
    }

    void restoreUsers(String target) throws AnswerRefusedException {
        post("/admin/restore", Map.of("target", target, "users", true));
    }

    /** A cluster that was just started takes some seconds to find its level. */
    private JsonNode post(String path, Map<String, ?> body) throws AnswerRefusedException {
        briefly(
                "/health",
                PATIENT_LOOKS,
                health -> health.path("clusterLevel").asInt(BackupState.LEVEL) >= BackupState.LEVEL);
        return client.post(path, body);
    }

    /** The first answer that is as wanted, or the last one. */
    private JsonNode briefly(String path, int looks, Predicate<JsonNode> wanted) throws AnswerRefusedException {
        JsonNode answer = client.controller(path);
        for (int look = 0; look < looks && !wanted.test(answer) && Pause.millis(LOOK_MILLIS); look++) {
            answer = lookAgain(path);
        }
        return answer;
    }

    private JsonNode until(Predicate<JsonNode> done, Function<JsonNode, String> progress, String advice)
            throws AnswerRefusedException, CommandRefusedException {
        String noted = "";
        String reached = "";
        int troubled = 0;
        for (long look = 1; Pause.millis(LOOK_MILLIS); look++) {
            JsonNode standing = lookAgain(PATH);
            if (done.test(standing)) {
                return standing;
            }
            if (!progress.apply(standing).equals(reached)) {
                reached = progress.apply(standing);
                troubled = 0;
            }
            // A problem is gone during each new attempt, so looks without one do not start the count again.
            troubled += standing.path("problems").isEmpty() ? 0 : 1;
            if (troubled > PATIENT_LOOKS) {
                throw new CommandRefusedException("Held up by "
                        + Sentence.ended(standing.at("/problems/0").asString("")) + " " + advice);
            }
            if (look % LOOKS_PER_NOTE == 0 && !reached.equals(noted)) {
                noted = reached;
                notes.accept(noted);
            }
        }
        throw new CommandRefusedException("Interrupted; the cluster goes on by itself.");
    }

    /** Sits a change of the active controller out. */
    private JsonNode lookAgain(String path) throws AnswerRefusedException {
        for (int look = 0; ; look++) {
            try {
                return client.controller(path);
            } catch (AnswerRefusedException refused) {
                if (look == LONG_LOOKS || !Patience.passes(refused.exitCode()) || !Pause.millis(LOOK_MILLIS)) {
                    throw refused;
                }
            }
        }
    }
}

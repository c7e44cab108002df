package io.quorate.cli.command;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Puts into words what a controller answers at {@code /admin/backup}. */
public final class BackupText {
    private BackupText() {}

    public static String of(JsonNode status) {
        List<String> lines =
                new ArrayList<>(List.of(status.has("backup") ? backup(status.path("backup")) : "backup: none"));
        JsonNode restore = status.path("restore");
        if (!List.of("", "done", "refused").contains(restore.path("stage").asString(""))) {
            lines.add("restore from " + restore.path("target").asString("") + ": " + stage(restore));
        }
        status.path("problems").forEach(problem -> lines.add("  held up by " + problem.asString("")));
        return String.join(System.lineSeparator(), lines);
    }

    public static String stage(JsonNode restore) {
        return restore.path("stage").asString("") + ", "
                + restore.path("replicasLeft").asInt(0) + " replicas left";
    }

    private static String backup(JsonNode backup) {
        int due = backup.path("copiesDue").asInt(0);
        String newest = backup.has("newest")
                ? "restorable up to " + backup.path("newest").asString("") + ", "
                        + backup.path("lagMillis").asLong(0) / 1_000 + " s ago"
                : "nothing to restore yet";
        return "backup to " + backup.path("target").asString("") + ": " + newest
                + (due > 0 ? "; " + due + " partitions to copy" : "");
    }
}

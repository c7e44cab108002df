package io.quorate.cli.command;

import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.BackupStatus;
import java.util.ArrayList;
import java.util.List;

/** Formats the backup and restore status. */
public final class BackupText {
    private BackupText() {}

    public static String of(BackupStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(status.backup().map(BackupText::backup).orElse("backup: none"));
        status.restore()
                .filter(restore -> !restore.finished())
                .ifPresent(restore -> lines.add("restore from " + restore.target() + ": " + stage(restore)));
        status.problems().forEach(problem -> lines.add("  blocked: " + problem));
        return String.join(System.lineSeparator(), lines);
    }

    public static String stage(AdminApi.Restore restore) {
        return restore.stage() + ", " + restore.replicasLeft() + " replicas left";
    }

    private static String backup(AdminApi.Backup backup) {
        String newest = backup.newest()
                .map(time -> "restorable up to " + time + ", " + backup.lagMillis() / 1_000 + " s ago")
                .orElse("nothing to restore yet");
        return "backup to " + backup.target() + ": " + newest
                + (backup.copiesDue() > 0 ? "; " + backup.copiesDue() + " partitions to copy" : "");
    }
}

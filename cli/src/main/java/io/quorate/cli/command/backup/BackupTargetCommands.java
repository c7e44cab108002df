package io.quorate.cli.command.backup;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.cli.command.Table;
import io.quorate.node.logging.LogSetup;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Pruning;
import io.quorate.storage.backup.RestorePoints;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code quorate backup} that read a target directly and need no cluster. */
abstract class BackupTargetCommands extends PrintingCommand {
    @Parameters(paramLabel = "TARGET", description = BackupSecretOptions.TARGET)
    String target = "";

    @Mixin
    BackupSecretOptions secrets = new BackupSecretOptions();

    /** Prints the restorable time spans and the lost files. */
    RestorePoints show(Catalog catalog) {
        RestorePoints points = new RestorePoints(catalog);
        Table table = new Table("SPAN", "FROM", "TO", "RESTORE POINTS");
        List<Object> spans = new ArrayList<>();
        Optional<Instant> before = Optional.empty();
        for (RestorePoints.Span span : points.spans()) {
            Instant from = span.first().time();
            before.ifPresent(end -> table.row(
                    "",
                    from.isBefore(end)
                            ? "clock moved backwards"
                            : "gap of " + Duration.between(end, from).toSeconds() + " s",
                    "",
                    ""));
            spans.add(Map.of("from", json(span.first()), "to", json(span.last()), "marks", span.pointCount()));
            table.row(spans.size(), from, span.last().time(), span.pointCount());
            before = Optional.of(span.last().time());
        }
        List<String> lines = new ArrayList<>(List.of(
                spans.isEmpty() ? "The backup has no restore points." : table.toString(),
                size(catalog.fileCount(), catalog.bytes())));
        lines.addAll(catalog.lost());
        out.print(
                String.join(System.lineSeparator(), lines),
                Map.of("spans", spans, "files", catalog.fileCount(), "bytes", catalog.bytes(), "lost", catalog.lost()));
        return points;
    }

    static Map<String, Object> json(RestorePoints.Restorable point) {
        return Map.of(
                "time",
                point.time().toString(),
                "page",
                point.location().page(),
                "mark",
                point.location().number());
    }

    private static String size(long files, long bytes) {
        return String.format(Locale.ROOT, "%d files, %.1f MB", files, bytes / 1e6);
    }

    @Command(name = "list", description = "Lists the time spans that can be restored, and the gaps between them.")
    static final class ListSpans extends BackupTargetCommands {
        @Override
        public Integer call() {
            show(secrets.open(target, Catalog.Check.EXISTS));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "verify",
            description = "Verifies every backup file and shows what can be restored. Fails if a file is corrupt or"
                    + " missing.")
    static final class Verify extends BackupTargetCommands {
        @Option(
                names = "--drill",
                description = "Also runs a restore test: restores the newest restore point into a temporary cluster"
                        + " and compares the keys.")
        private boolean drill;

        @Override
        public Integer call() throws CommandFailedException {
            LogSetup.select("text", "error");
            Catalog catalog = secrets.open(target, Catalog.Check.CHECKSUMS);
            RestorePoints.Restorable newest = show(catalog).at(Optional.empty(), OptionalInt.empty());
            if (drill) {
                try (RestoreDrill restored =
                        new RestoreDrill(BackupSecretOptions.absolute(target), secrets.secrets(), newest)) {
                    long keys = restored.compare(catalog);
                    out.print(
                            "A cluster restored to " + newest.time() + " serves the backup's " + keys + " keys.",
                            Map.of("drill", json(newest), "keys", keys));
                }
            }
            if (!catalog.lost().isEmpty()) {
                throw new CommandFailedException(
                        "Some files are corrupt or missing; the spans above do not depend on them. Take"
                                + " a new full backup with 'quorate backup start'.");
            }
            out.note("All files are intact.");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "prune",
            description = "Deletes the files that only expired restore points need. Safe while the backup is running.")
    static final class Prune extends BackupTargetCommands {
        @Option(
                names = "--keep",
                required = true,
                paramLabel = "TIME",
                description = "The retention period, counted back from the newest restore point, such as 7d.")
        private String keep = "";

        @Option(names = "--dry-run", description = "Only shows what would be deleted.")
        private boolean dryRun;

        @Override
        public Integer call() throws CommandFailedException {
            if (keep.strip().matches("[\\d.]+")) {
                // Elsewhere a bare number means seconds, but here that mistake could not be undone.
                throw CommandFailedException.usage("--keep is '" + keep + "', but needs a unit, as in 7d or 12h.");
            }
            Duration kept = Duration.ofMillis(BackupCommands.millis("--keep", keep));
            Catalog catalog = secrets.open(target, Catalog.Check.EXISTS);
            Pruning pruning = catalog.retryingWithoutLostFiles(
                    () -> new Pruning(catalog, new RestorePoints(catalog).firstRetained(kept, Instant.now())));
            if (!dryRun) {
                pruning.delete();
            }
            out.print(
                    (dryRun ? "would delete " : "deleted ") + size(pruning.fileCount(), pruning.bytes()),
                    Map.of("files", pruning.fileCount(), "bytes", pruning.bytes(), "dryRun", dryRun));
            return ExitCode.OK;
        }
    }
}

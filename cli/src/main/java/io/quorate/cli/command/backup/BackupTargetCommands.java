package io.quorate.cli.command.backup;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.LogSetup;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.server.backup.Catalog;
import io.quorate.server.backup.Pruning;
import io.quorate.server.backup.RestorePoints;
import io.quorate.server.config.InvalidSettingsException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code quorate backup} that need a target and no cluster. */
abstract class BackupTargetCommands implements Callable<Integer> {
    @Parameters(paramLabel = "TARGET", description = BackupSecretOptions.TARGET)
    String target = "";

    @Mixin
    BackupSecretOptions secrets = new BackupSecretOptions();

    @Mixin
    Output out = new Output();

    /** Prints what can be restored, and what is lost. */
    RestorePoints show(Catalog catalog) {
        RestorePoints points = new RestorePoints(catalog);
        Table table = new Table("SPAN", "FROM", "TO", "MARKS");
        List<Object> spans = new ArrayList<>();
        Optional<Instant> before = Optional.empty();
        for (RestorePoints.Span span : points.spans()) {
            Instant from = span.first().time();
            before.ifPresent(end -> table.row(
                    "",
                    from.isBefore(end)
                            ? "the clock went back"
                            : "gap of " + Duration.between(end, from).toSeconds() + " s",
                    "",
                    ""));
            spans.add(Map.of("from", json(span.first()), "to", json(span.last()), "marks", span.pointCount()));
            table.row(spans.size(), from, span.last().time(), span.pointCount());
            before = Optional.of(span.last().time());
        }
        List<String> lines = new ArrayList<>(List.of(
                spans.isEmpty() ? "There is no moment to restore." : table.toString(),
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

    /** Lists the moments. */
    @Command(name = "list", description = "Shows the spans of time that can be restored, and the gaps between them.")
    static final class ListSpans extends BackupTargetCommands {
        @Override
        public Integer call() {
            show(secrets.open(target, Catalog.Check.EXISTS));
            return ExitCode.OK;
        }
    }

    /** Reads everything. */
    @Command(
            name = "verify",
            description = "Reads every file back, and shows what can be restored. Fails if one is damaged or missing.")
    static final class Verify extends BackupTargetCommands {
        @Option(
                names = "--drill",
                description = "Also restores the newest moment into a temporary cluster, and compares.")
        private boolean drill;

        @Override
        public Integer call() throws CommandFailedException, InvalidSettingsException {
            LogSetup.select("text", "error");
            Catalog catalog = secrets.open(target, Catalog.Check.READS_BACK);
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
                        "Files are lost; the spans above do without them. 'quorate backup start' makes a new full copy.");
            }
            out.note("Every file reads back.");
            return ExitCode.OK;
        }
    }

    /** Deletes what is old. */
    @Command(name = "prune", description = "Deletes what only old moments need. The backup may run meanwhile.")
    static final class Prune extends BackupTargetCommands {
        @Option(
                names = "--keep",
                required = true,
                paramLabel = "TIME",
                description = "How far back from its newest moment the backup stays restorable, such as 7d.")
        private String keep = "";

        @Option(names = "--dry-run", description = "Deletes nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CommandFailedException {
            if (keep.strip().matches("[\\d.]+")) {
                // Elsewhere a bare number means seconds, but here that mistake could not be undone.
                throw CommandFailedException.usage("--keep is '" + keep + "': it needs a unit, as in 7d or 12h.");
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

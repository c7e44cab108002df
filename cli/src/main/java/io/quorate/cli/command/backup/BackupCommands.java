package io.quorate.cli.command.backup;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Output;
import io.quorate.server.config.SettingType;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate backup} and its subcommands that need a running cluster. */
@Command(
        name = "backup",
        description = "Manages continuous backup for point-in-time recovery.",
        subcommands = {
            BackupCommands.Start.class,
            BackupCommands.Status.class,
            BackupCommands.Stop.class,
            BackupTargetCommands.ListSpans.class,
            BackupTargetCommands.Verify.class,
            BackupTargetCommands.Prune.class
        })
public final class BackupCommands extends CommandGroup {
    private static final SettingType.Time TIME =
            new SettingType.Time(1_000, Duration.ofDays(3_650).toMillis());
    private static final SettingType.Size RATE = new SettingType.Size(1 << 16, 1 << 30);

    static long millis(String flag, String text) throws CommandFailedException {
        return SettingType.Time.millis(checked(flag, text, TIME));
    }

    private static String checked(String flag, String text, SettingType form) throws CommandFailedException {
        if (!form.accepts(text)) {
            throw CommandFailedException.usage(flag + " is '" + text + "', but must be " + form.expected() + ".");
        }
        return text;
    }

    @Command(
            name = "start",
            description = {
                "Starts continuous backup and waits for the first full backup.",
                "Running it again takes a new full backup. Ctrl-C stops waiting; the backup continues."
            })
    static final class Start extends ClientCommand {
        @Parameters(
                paramLabel = "TARGET",
                description = "A directory that has this path on every node, or s3://bucket/path.")
        private String target = "";

        @Option(names = "--every", paramLabel = "TIME", description = "The interval between full backups. Default: 6h.")
        private @Nullable String every;

        @Option(
                names = "--rate",
                paramLabel = "SIZE",
                description = "The read rate limit of each worker for full backups, per second. Default: 32MiB.")
        private @Nullable String rate;

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            Map<String, Object> body = new HashMap<>(Map.of("target", BackupSecretOptions.absolute(target)));
            if (every != null) {
                body.put("everySeconds", millis("--every", every) / 1_000);
            }
            if (rate != null) {
                body.put("bytesPerSecond", SettingType.Size.bytes(checked("--rate", rate, RATE)));
            }
            JsonNode status = new BackupOperations(client, out::note).start(body);
            out.print(BackupText.of(status), status);
        }
    }

    @Command(name = "status", description = "Shows the progress of the backup and any errors.")
    static final class Status extends ClientCommand {
        private static final String DEFAULT_MAX_LAG = "60s";

        @Option(
                names = "--check",
                description = "For monitoring: exits with 1 unless a backup is running without errors and has a recent"
                        + " restore point.")
        private boolean check;

        @Option(
                names = "--max-lag",
                paramLabel = "TIME",
                description =
                        "With --check: the maximum age of the newest restore point. Default: " + DEFAULT_MAX_LAG + ".")
        private @Nullable String maxLag;

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            if (maxLag != null && !check) {
                throw CommandFailedException.usage("--max-lag requires --check.");
            }
            long maxLagMillis = millis("--max-lag", maxLag == null ? DEFAULT_MAX_LAG : maxLag);
            JsonNode status = client.controller(BackupOperations.PATH);
            out.print(BackupText.of(status), status);
            Optional<String> failure = checkFailure(status, maxLagMillis);
            if (check && failure.isPresent()) {
                throw new CommandFailedException("The check failed: " + Sentence.terminated(failure.get()));
            }
        }

        /** Returns why the backup does not protect recent writes; empty if it does. */
        static Optional<String> checkFailure(JsonNode status, long maxLagMillis) {
            JsonNode backup = status.path("backup");
            if (backup.isMissingNode()) {
                return Optional.of("no backup is running. Start one with 'quorate backup start TARGET'");
            }
            if (!status.path("problems").isEmpty()) {
                return Optional.of(
                        "the backup is held up by " + status.at("/problems/0").asString(""));
            }
            if (!backup.has("newest")) {
                return Optional.of("the backup has no restore point yet");
            }
            return backup.path("lagMillis").asLong(0) > maxLagMillis
                    ? Optional.of("the newest restore point is more than " + maxLagMillis / 1_000 + " s old")
                    : Optional.empty();
        }
    }

    @Command(name = "stop", description = "Stops the backup once it has caught up. Existing backup files are kept.")
    static final class Stop extends ClientCommand {
        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode last = new BackupOperations(client, out::note).stop();
            out.print(
                    last.has("backup")
                            ? "The backup has stopped. Its last moment is "
                                    + last.at("/backup/newest").asString("none") + "."
                            : "No backup was running.",
                    last);
        }
    }
}

package io.quorate.cli.command.backup;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.command.CommandGroup;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.BackupStatus;
import io.quorate.node.config.SettingType;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
    private static final SettingType TIME =
            SettingType.time(1_000, Duration.ofDays(3_650).toMillis());
    private static final SettingType RATE = SettingType.size(1 << 16, 1 << 30);

    static long millis(String flag, String text) throws CommandFailedException {
        return SettingType.millis(checked(flag, text, TIME));
    }

    private static String checked(String flag, String text, SettingType type) throws CommandFailedException {
        if (!type.accepts(text)) {
            throw CommandFailedException.usage(flag + " is '" + text + "', but must be " + type.expected() + ".");
        }
        return text;
    }

    @Command(
            name = "start",
            description = {
                "Starts continuous backup and waits for the first full backup.",
                "Running it again takes a new full backup. Ctrl-C stops waiting; the backup continues."
            })
    static final class Start extends AdminCommand {
        @Parameters(
                paramLabel = "TARGET",
                description = "A directory that has this path on every node, or s3://bucket/path.")
        private String target = "";

        @Option(names = "--every", paramLabel = "TIME", description = "The interval between full backups. Default: 6h.")
        private @Nullable String every;

        @Option(
                names = "--rate",
                paramLabel = "SIZE",
                description = "The read rate limit of each worker for full backups, per second. A worker reads more"
                        + " slowly while it is overloaded. Default: 32MiB.")
        private @Nullable String rate;

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            AdminApi.StartBackup body = new AdminApi.StartBackup(
                    BackupSecretOptions.absolute(target),
                    every == null ? Optional.empty() : Optional.of((int) (millis("--every", every) / 1_000)),
                    rate == null
                            ? Optional.empty()
                            : Optional.of((int) SettingType.bytes(checked("--rate", rate, RATE))));
            BackupStatus status = new BackupOperations(admin, out::note).start(body);
            out.print(BackupText.of(status), status);
        }
    }

    @Command(name = "status", description = "Shows the progress of the backup and any errors.")
    static final class Status extends AdminCommand {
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
        protected void run(AdminClient admin) throws CommandFailedException {
            if (maxLag != null && !check) {
                throw CommandFailedException.usage("--max-lag requires --check.");
            }
            long maxLagMillis = millis("--max-lag", maxLag == null ? DEFAULT_MAX_LAG : maxLag);
            BackupStatus status = admin.backup();
            out.print(BackupText.of(status), status);
            Optional<String> failure = checkFailure(status, maxLagMillis);
            if (check && failure.isPresent()) {
                throw new CommandFailedException("The check failed: " + Sentence.terminated(failure.get()));
            }
        }

        /** Returns why the backup does not protect recent writes; empty if it does. */
        static Optional<String> checkFailure(BackupStatus status, long maxLagMillis) {
            AdminApi.Backup backup = status.backup().orElse(null);
            if (backup == null) {
                return Optional.of("no backup is running. Start one with 'quorate backup start TARGET'");
            }
            if (!status.problems().isEmpty()) {
                return Optional.of("the backup is blocked: " + status.problems().getFirst());
            }
            if (backup.newest().isEmpty()) {
                return Optional.of("the backup has no restore point yet");
            }
            return backup.lagMillis() > maxLagMillis
                    ? Optional.of("the newest restore point is more than " + maxLagMillis / 1_000 + " s old")
                    : Optional.empty();
        }
    }

    @Command(name = "stop", description = "Stops the backup once it has caught up. Existing backup files are kept.")
    static final class Stop extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            BackupStatus last = new BackupOperations(admin, out::note).stop();
            out.print(
                    last.backup()
                            .map(backup -> "The backup has stopped. Its last restore point is "
                                    + backup.newest().orElse("none") + ".")
                            .orElse("No backup was running."),
                    last);
        }
    }
}

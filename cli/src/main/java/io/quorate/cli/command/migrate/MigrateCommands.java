package io.quorate.cli.command.migrate;

import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Problem;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.cli.command.Terminal;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.migrate.Comparison;
import io.quorate.transfer.migrate.ControlClient;
import io.quorate.transfer.migrate.DryRun;
import io.quorate.transfer.migrate.Migration;
import io.quorate.transfer.migrate.Progress;
import io.quorate.transfer.migrate.Route;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate migrate}. */
@Command(
        name = "migrate",
        description = "Moves the data of a live Redis or Valkey to Quorate, or back.",
        subcommands = {
            MigrateCommands.Check.class,
            MigrateCommands.Follow.class,
            MigrateCommands.Compare.class,
            MigrateCommands.Cutover.class
        })
public final class MigrateCommands extends CommandGroup {
    private static final Path REVERSE_STATE = Path.of("quorate-migration-reverse");

    /** Turns the failures of servers and files into exit codes. */
    abstract static class Step extends PrintingCommand {
        abstract int run() throws IOException, CommandFailedException;

        @Override
        public Integer call() throws CommandFailedException {
            try {
                return run();
            } catch (UnavailableException e) {
                throw new CommandFailedException(
                        ExitCode.UNREACHABLE, "A server cannot be used: " + e.getMessage() + ".");
            } catch (IOException e) {
                throw new CommandFailedException("The --state directory cannot be used: " + FileFailure.reason(e)
                        + ". Fix that, and run the command again.");
            }
        }
    }

    abstract static class StatefulStep extends Step {
        @Option(
                names = "--state",
                paramLabel = "DIR",
                description =
                        "The directory of 'migrate follow', with its progress and the data that it has yet to apply. Default: ./quorate-migration, or ./quorate-migration-reverse.")
        Optional<Path> state = Optional.empty();

        @Option(
                names = "--reverse",
                description = "The way back: Redis follows Quorate. All other arguments keep their meaning.")
        boolean isReverse;

        Path state() {
            return state.orElse(isReverse ? REVERSE_STATE : Path.of("quorate-migration"));
        }
    }

    @Command(name = "check", description = "Reports what would not work in Quorate. It changes nothing.")
    static final class Check extends Step {
        @Mixin
        private RouteOptions sides = new RouteOptions();

        @Override
        int run() throws IOException, CommandFailedException {
            DryRun.Result result;
            try (ProgressMeter meter = new ProgressMeter(out, "")) {
                result = new DryRun(sides.route(false), meter).run();
            }
            List<String> lines = new ArrayList<>(result.databases());
            result.findings().forEach(each -> lines.add(each.line()));
            lines.add("Checked %s, %,.1f MB: %s."
                    .formatted(count(result.keys(), "key"), result.bytes() / 1e6, count(result.problems(), "problem")));
            out.print(String.join("\n", lines), result);
            return result.problems() == 0 ? ExitCode.OK : Problem.CONDITION_FAILED.exitCode();
        }
    }

    @Command(
            name = "follow",
            description = {
                "Copies the source, and applies its changes until the cutover.",
                "After an interruption, the same command resumes."
            })
    static final class Follow extends StatefulStep {

        @Mixin
        private RouteOptions sides = new RouteOptions();

        @Option(names = "--resync", description = "Replaces what has been copied with a new snapshot.")
        private boolean resync;

        @Option(
                names = "--overwrite",
                description = "With --reverse, replaces or deletes the keys that the databases of Redis already have.")
        private boolean overwrites;

        @Option(
                names = "--accept-loss",
                description =
                        "Continues without an index that Quorate refuses, and if a size limit would evict keys of the snapshot.")
        private boolean acceptsLoss;

        @Override
        int run() throws IOException, CommandFailedException {
            if (overwrites && !isReverse) {
                throw CommandFailedException.usage("--overwrite requires --reverse.");
            }
            Route route = sides.route(isReverse);
            Progress progress = new Progress(isReverse, acceptsLoss, out::note);
            Thread reporter = Thread.ofPlatform()
                    .daemon()
                    .name("progress")
                    .start(() -> progress.watch(now -> out.print(now.line(), now)));
            ShutdownHook signal = ShutdownHook.beforeExit(
                    () -> out.note("Interrupted. Run the command again, without --resync, to resume."));
            try {
                Migration.follow(route, state(), resync, overwrites, progress);
            } finally {
                reporter.interrupt();
                signal.close();
            }
            out.event("cutover", "The cutover is complete.");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "compare",
            description = {
                "Reports every key that differs between the source and Quorate.",
                "While 'migrate follow' runs, the source may be written."
            })
    static final class Compare extends StatefulStep {
        @Mixin
        private RouteOptions sides = new RouteOptions();

        @Override
        int run() throws IOException, CommandFailedException {
            Comparison.Result result;
            try (ProgressMeter meter = new ProgressMeter(out, "");
                    Comparison comparison = new Comparison(sides.route(isReverse), state(), this::print, out::note)) {
                result = comparison.run(meter);
            }
            out.print(
                    "Compared %s: %s%s."
                            .formatted(
                                    count(result.keys(), "key"),
                                    count(result.differences(), "difference"),
                                    result.evicted() == 0 ? "" : ", %,d evicted".formatted(result.evicted())),
                    result);
            return result.differences() == 0 ? ExitCode.OK : Problem.CONDITION_FAILED.exitCode();
        }

        private void print(Comparison.Difference found) {
            Map<String, Object> json =
                    new TreeMap<>(Map.of("database", found.database(), "difference", found.difference()));
            KeyText.putBytes(json, "key", found.key());
            String name = Printable.of(found.key().asUtf8().orElseGet(found.key()::toString));
            out.print(found.difference() + "\t" + found.database() + "\t" + name, json);
        }
    }

    @Command(
            name = "cutover",
            description = {
                "Makes the source reject writes, applies its last changes, and ends the migration.",
                "It first waits until the migration is in sync."
            })
    static final class Cutover extends StatefulStep {
        @Option(
                names = "--timeout",
                paramLabel = "TIME",
                description =
                        "Cancels the cutover if the last changes take longer. Default: 4s, or 9s for the way back. If it is given, it also limits"
                                + " the wait until the migration is in sync.")
        private @Nullable String timeout;

        @Option(
                names = "--writes-stopped",
                description = "Leaves the source's configuration alone, because you have stopped all writers.")
        private boolean writesStopped;

        @Option(
                names = "--yes",
                description = "Does not ask before it stops the writes to databases that --db leaves out.")
        private boolean yes;

        @Override
        int run() throws IOException, CommandFailedException {
            boolean isBack = ControlClient.isReverse(state());
            if (isReverse && ControlClient.isForward(state())) {
                throw CommandFailedException.usage(state() + " does not belong to a reverse migration.");
            }
            String given = Objects.requireNonNullElse(timeout, isBack ? "9s" : "4s");
            if (!(LifetimeText.parse(given).orElse(null) instanceof Lifetime.For(long timeoutMillis))) {
                throw CommandFailedException.usage(
                        "--timeout must be a duration such as 4s, not '" + Printable.of(given) + "'.");
            }
            // "Already complete" would then send the applications to a Redis that lacks the last writes.
            if (state.isEmpty() && !isReverse && Files.exists(REVERSE_STATE)) {
                throw CommandFailedException.usage(
                        "There is a reverse migration in " + REVERSE_STATE + ". Add --reverse, or specify --state.");
            }
            ControlClient migration = new ControlClient(state(), timeoutMillis);
            Optional<Long> millis = migration.cutOver(!writesStopped, timeout != null, out::note, this::accepts);
            long evicted = migration.evictedKeys();
            String target = isBack ? "Redis" : "Quorate";
            out.event(
                    "cutover",
                    millis.map(taken -> "Cut over in %.1f s. %s has %severy write%s."
                                            .formatted(
                                                    taken / 1e3,
                                                    target,
                                                    evicted == 0 ? "" : "received ",
                                                    writesStopped
                                                            ? ""
                                                            : ", and " + (isBack ? "Quorate" : "the source")
                                                                    + " rejects new ones"))
                                    .orElse("The cutover is already complete.")
                            + (evicted == 0
                                    ? ""
                                    : " %s has evicted %s to stay within its limit."
                                            .formatted(target, count(evicted, "key")))
                            + " Switch the applications now.");
            return ExitCode.OK;
        }

        /** Without a terminal, nobody could answer, so the cutover continues. */
        private boolean accepts(String warning) {
            out.note(warning);
            return yes
                    || !Terminal.isStdout()
                    || String.valueOf(Objects.requireNonNull(System.console())
                                    .readLine("Stop all writes to the source? [y/N] "))
                            .strip()
                            .matches("(?i)y|yes");
        }
    }

    private static String count(long number, String noun) {
        return (number == 0 ? "no" : "%,d".formatted(number)) + " " + noun + (number == 1 ? "" : "s");
    }
}

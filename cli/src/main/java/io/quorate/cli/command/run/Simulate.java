package io.quorate.cli.command.run;

import io.quorate.cli.Build;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.simulation.BugSearch;
import io.quorate.simulation.SeedRun;
import io.quorate.simulation.Shrinker;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.CoverageTable;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.lab.LabLink;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code quorate simulate}: deterministic simulation testing of a whole cluster. */
@Command(
        name = "simulate",
        description = {
            "Runs a deterministic simulation of a cluster under faults.",
            "A seed determines the whole run, in virtual time, and the guarantees are checked after"
                    + " every event. Exit codes: 0 no violation, 2 invalid arguments, 3 a guarantee was violated."
        })
public final class Simulate extends PrintingCommand {
    private static final long MILLIS_PER_MINUTE = 60_000;
    private static final int MAX_MINUTES = 24 * 60;

    private static final int SHRINKING_RUNS = 120;

    @Option(names = "--seed", paramLabel = "N", description = "Seed to run. Default: a random seed.")
    private @Nullable Long seed;

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            description = "Runs the seeds from A to B, stopping at the first violation.")
    private @Nullable String seeds;

    @Option(names = "--keep-going", description = "Continues with the next seed after a violation.")
    private boolean keepGoing;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description =
                    "Simulated minutes of fault injection, followed by a recovery period. Default: 3, or 1 with --growth.")
    private @Nullable Double givenMinutes;

    @Option(
            names = "--growth",
            description = "Simulates nodes of 'quorate serve', which grow from one to three or more.")
    private boolean growth;

    private double minutes;

    @Option(
            names = "--faults",
            paramLabel = "N,N",
            split = ",",
            description = "Injects only the faults with these numbers. Requires a single seed.")
    private @Nullable Set<Integer> faults;

    @Option(names = "--no-shrink", description = "Skips the search for a minimal set of faults after a violation.")
    private boolean noShrink;

    @Option(
            names = "--coverage",
            description = "Reports which faults occurred during which protocol steps, and which features met.")
    private boolean reportCoverage;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Writes every event to this file. Requires a single seed.")
    private @Nullable Path trace;

    @Option(
            names = "--plant",
            paramLabel = "NAME",
            description = "Injects the named bug into the protocol, to test the checks.")
    private @Nullable String bugName;

    @Option(
            names = "--plants",
            arity = "0..1",
            fallbackValue = "list",
            paramLabel = "all|FILE",
            description = "Lists the bugs that can be injected; with 'all', finds a seed that detects each;"
                    + " with a file of such seeds, replaces those that no longer do.")
    private @Nullable String bugsAction;

    /** A lab link for each failure, printed last. */
    private final List<String> links = new ArrayList<>();

    @Override
    public Integer call() throws CommandFailedException {
        int code = simulate();
        links.forEach(out::note);
        return code;
    }

    private int simulate() throws CommandFailedException {
        growth |= injectedBug().filter(InjectedBug::needsGrowth).isPresent();
        minutes = Objects.requireNonNullElse(
                givenMinutes,
                (double) (growth ? BugSearch.GROWTH_MILLIS : BugSearch.FAULTY_MILLIS) / MILLIS_PER_MINUTE);
        if (minutes <= 0 || minutes > MAX_MINUTES) {
            throw usageError("--minutes must be greater than 0 and at most " + MAX_MINUTES + ".");
        }
        if (bugsAction != null) {
            return switch (bugsAction) {
                case "list" -> listInjectedBugs();
                case "all" -> searchInjectedBugs(Optional.empty());
                case String file
                when Files.isRegularFile(Path.of(file)) -> searchInjectedBugs(Optional.of(Path.of(file)));
                default -> throw usageError("--plants accepts only 'all' or an existing file.");
            };
        }
        Range range = range();
        if ((trace != null || faults != null) && range.first() != range.last()) {
            throw usageError((trace != null ? "--trace" : "--faults") + " requires a single seed.");
        }
        return trace == null ? runSeeds(range, injectedBug()) : runWithTrace(run(range.first(), injectedBug()), trace);
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** An inclusive range of seeds. */
    private record Range(long first, long last) {}

    private Range range() {
        if (seeds == null) {
            long number = seed == null ? System.nanoTime() & Integer.MAX_VALUE : seed;
            return new Range(number, number);
        }
        if (seed != null) {
            throw usageError("Specify either --seed or --seeds, not both.");
        }
        int dots = seeds.indexOf("..");
        try {
            Range range =
                    new Range(Long.parseLong(seeds.substring(0, dots)), Long.parseLong(seeds.substring(dots + 2)));
            if (range.first() <= range.last()) {
                return range;
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            // Reported below.
        }
        throw usageError("--seeds must be an ascending range such as 1..200, not '" + seeds + "'.");
    }

    private Optional<InjectedBug> injectedBug() {
        return Optional.ofNullable(bugName)
                .map(name -> InjectedBug.named(name)
                        .orElseThrow(() -> usageError("Unknown bug '" + name + "'. Valid names: "
                                + Arrays.stream(InjectedBug.values())
                                        .map(InjectedBug::cliName)
                                        .collect(Collectors.joining(", "))
                                + ".")));
    }

    private SeedRun run(long number, Optional<InjectedBug> bug) {
        return new SeedRun(number, (long) (minutes * MILLIS_PER_MINUTE), bug, Optional.ofNullable(faults), growth);
    }

    private int listInjectedBugs() {
        for (InjectedBug each : InjectedBug.values()) {
            out.print(
                    "%-30s %s".formatted(each.cliName(), each.description()),
                    Map.of("plant", each.cliName(), "words", each.description()));
        }
        return ExitCode.OK;
    }

    /** Finds a seed that detects each injected bug, and updates the file, if any. An undetected bug counts as a violation. */
    private int searchInjectedBugs(Optional<Path> file) throws CommandFailedException {
        try {
            List<String> lines = new ArrayList<>(file.isPresent() ? Files.readAllLines(file.get()) : List.of());
            BugSearch search = new BugSearch(lines);
            lines.removeIf(line -> !line.startsWith("#"));
            int code = ExitCode.OK;
            InjectedBug[] bugs = InjectedBug.values();
            try (var searches = new ParallelRuns<>(0, bugs.length - 1, number -> search.find(bugs[(int) number]))) {
                for (InjectedBug bug : bugs) {
                    Optional<BugSearch.Detection> found = searches.next().orElseThrow();
                    printDetection(bug, found);
                    found.or(() -> search.recorded(bug)).ifPresent(each -> lines.add(bug.cliName() + " = " + each));
                    code = found.isEmpty() ? ExitCode.VIOLATION : code;
                }
            }
            if (file.isPresent()) {
                Files.write(file.get(), lines);
            }
            return code;
        } catch (IOException e) {
            throw new CommandFailedException("Cannot update the recorded seeds: " + e.getMessage());
        }
    }

    private void printDetection(InjectedBug bug, Optional<BugSearch.Detection> found) {
        String message = found.map(each -> "found by seed %d: %s".formatted(each.seed(), each.invariant()))
                .orElse("not found by " + BugSearch.MAX_SEED + " seeds");
        out.print(
                "%-30s %s".formatted(bug.cliName(), message),
                Map.of(
                        "plant",
                        bug.cliName(),
                        "seed",
                        found.map(BugSearch.Detection::seed).orElse(-1L)));
    }

    private int runSeeds(Range range, Optional<InjectedBug> bug) throws CommandFailedException {
        long beginNanos = System.nanoTime();
        long events = 0;
        long simulatedMillis = 0;
        long count = 0;
        Coverage covered = new Coverage();
        int code = ExitCode.OK;
        try (var runs = new ParallelRuns<>(
                range.first(), range.last(), number -> run(number, bug).run())) {
            for (Optional<SeedRun.Report> result = runs.next(); result.isPresent(); result = runs.next()) {
                SeedRun.Report report = result.get();
                events += report.events();
                covered.add(report.coverage());
                simulatedMillis += report.simulatedMillis();
                printResult(run(range.first() + count++, bug), report);
                if (report.failure().isPresent()) {
                    code = ExitCode.VIOLATION;
                    if (!keepGoing) {
                        break;
                    }
                }
            }
        }
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        out.note("%d seeds in %.1f s: %.0f events per second, %.0f times real time"
                .formatted(count, seconds, events / seconds, simulatedMillis / 1e3 / seconds));
        if (reportCoverage) {
            CoverageTable.of(covered).forEach(out::note);
        }
        return code;
    }

    private int runWithTrace(SeedRun run, Path file) throws CommandFailedException {
        try (PrintWriter lines = new PrintWriter(Files.newBufferedWriter(file))) {
            SeedRun.Report report = run.run(lines::println);
            printResult(run, report);
            return report.failure().isPresent() ? ExitCode.VIOLATION : ExitCode.OK;
        } catch (IOException e) {
            throw new CommandFailedException("Cannot write the trace: " + e.getMessage());
        }
    }

    private void printResult(SeedRun run, SeedRun.Report report) {
        Map<String, Object> line = new TreeMap<>(Map.of(
                "seed",
                run.seed(),
                "features",
                run.features(),
                "traceHash",
                report.traceHash(),
                "events",
                report.events(),
                "faults",
                report.faults(),
                "operations",
                report.operations(),
                "violations",
                report.failure()
                        .map(each -> List.of(each.invariant() + ": " + each.message()))
                        .orElse(List.of())));
        out.print(
                "seed %d  trace %s  %d events  %d faults  %d operations  %s  [%s]"
                        .formatted(
                                run.seed(),
                                report.traceHash(),
                                report.events(),
                                report.faults(),
                                report.operations(),
                                report.failure().isPresent() ? "VIOLATION" : "passed",
                                String.join(" ", run.features())),
                line);
        report.failure().ifPresent(failure -> explain(run, report, failure));
    }

    private void explain(SeedRun run, SeedRun.Report report, SeedRun.Failure failure) {
        out.note("Seed %d violated a guarantee after %.3f s of simulated time, on %s, commit %s:"
                .formatted(run.seed(), report.simulatedMillis() / 1e3, run.topology(), Build.commit()));
        out.note("  " + failure.invariant().description());
        out.note("  " + failure.message());
        SeedRun shrunk = noShrink || run.only().isPresent() ? run : new Shrinker(SHRINKING_RUNS).shrink(run);
        if (shrunk.only().isPresent()) {
            out.note("These faults are sufficient to reproduce it:");
            shrunk.faultLines().forEach(line -> out.note("  " + line));
        }
        out.note("Last events:");
        shrunk.lastLines().forEach(last -> out.note("  " + last));
        out.note("Reproduce: quorate simulate --seed " + run.seed() + " --minutes " + minutes
                + (growth ? " --growth" : "")
                + run.bug().map(each -> " --plant " + each.cliName()).orElse("")
                + shrunk.only().map(Simulate::asOption).orElse(""));
        if (growth) {
            return;
        }
        links.add(LabLink.toFailure(Build.name(), shrunk, shrunk.equals(run) ? report : shrunk.run())
                .map(link -> "See it: quorate lab '" + Lab.ADDRESS + "#" + link + "'")
                .orElse("The failure of seed " + run.seed() + " occurs after the ten minutes that the lab shows."));
    }

    private static String asOption(Set<Integer> numbers) {
        return numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(",", " --faults ", ""));
    }
}

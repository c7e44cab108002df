package io.quorate.benchmarks.command;

import io.quorate.benchmarks.stores.ConnectBenchmark;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.RedisStore;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.sweep.FirstCall;
import io.quorate.benchmarks.sweep.Row;
import io.quorate.benchmarks.sweep.Sweep;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.node.training.Sample;
import io.quorate.node.training.Shape;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.threads.Pause;
import io.quorate.platform.tls.InvalidCertificateException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code quorate bench commands}: the time of every Redis command, beside Valkey's. */
@Command(
        name = "commands",
        description = {
            "Runs every Redis command on 'quorate serve' and on Valkey, which both sync every write.",
            "Reports the times of their first calls, and then of warm ones, the worst first."
        })
public final class CommandsCommand extends ClusterCommand {
    private static final String CONNECT = "CONNECT";
    private static final int MIN_SIZE = 100;
    private static final int MAX_SIZE = 1_000_000;

    @Option(names = "--nodes", paramLabel = "1|3", description = "With 3, Valkey has two replicas.")
    private int nodes = 1;

    @Option(
            names = "--only",
            paramLabel = "COMMAND",
            split = ",",
            showDefaultValue = Visibility.NEVER,
            description = "Commands, or 'connect'.")
    private List<String> only = List.of();

    @Option(names = "--sent", paramLabel = "HOW", split = ",", description = "Some of ${COMPLETION-CANDIDATES}.")
    private List<Shape> shapes = List.of(Shape.values());

    @Option(names = "--size", paramLabel = "N", description = "Elements of a large collection.")
    private int size = 100_000;

    @Option(names = "--calls", paramLabel = "N", description = "The most calls in a batch.")
    private int calls = 300;

    @Option(names = "--rounds", paramLabel = "N")
    private int rounds = 3;

    @Option(names = "--warm-ups", paramLabel = "N", description = "Unreported passes.")
    private int warmUps = 6;

    @Option(names = "--first-calls", description = "Times only the first calls.")
    private boolean onlyFirst;

    @Override
    public Integer call() throws IOException, GeneralSecurityException, InvalidCertificateException {
        List<String> wanted =
                only.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
        List<Sample> samples = Sample.all().stream()
                .filter(sample -> wanted.isEmpty() || wanted.contains(sample.command()))
                .toList();
        if (!wanted.stream()
                .allMatch(name -> name.equals(CONNECT)
                        || samples.stream().anyMatch(sample -> sample.command().equals(name)))) {
            throw usageError("--only must name commands that have a line in samples.txt, or 'connect'.");
        }
        if (nodes != 1 && nodes != 3) {
            throw usageError("--nodes must be 1 or 3.");
        }
        requireBetween("--size", size, MIN_SIZE, MAX_SIZE);
        requireAtLeast("--rounds", rounds, 1);
        requireAtLeast("--calls", calls, 1);
        requireAtLeast("--warm-ups", warmUps, 0);
        List<Row> rows = new ArrayList<>();
        List<String> failures = samples.isEmpty() ? List.of() : sweep(samples, rows);
        if (wanted.isEmpty() ? !onlyFirst : wanted.contains(CONNECT)) {
            rows.addAll(connect());
        }
        if (!rows.isEmpty()) {
            output.event("report", "\n" + Row.report(rows));
        }
        failures.forEach(failure -> progress("Failed: " + failure));
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Reports the first calls, adds the warm rows, and returns the calls that have failed. */
    private List<String> sweep(List<Sample> samples, List<Row> rows) throws IOException {
        long startNanos = System.nanoTime();
        try (Workspace workspace = workspace(1, VALUE_BYTES);
                Store quorate = ServeStore.start(workspace, nodes);
                Store valkey = RedisStore.start(workspace, nodes - 1, Wait.NOTHING);
                Sweep sweep = new Sweep(quorate.address(1), valkey.address(1), size, calls)) {
            progress(quorate.version() + "; " + valkey.version() + "; " + Machine.text(workspace.directory()));
            Pause.millis(Math.max(
                    0,
                    FirstCall.DELAY.minusNanos(System.nanoTime() - startNanos).toMillis()));
            progress("The first calls begin %d s after the start"
                    .formatted(Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()));
            output.event("report", "\n" + FirstCall.report(sweep.firstCalls(samples)));
            if (onlyFirst) {
                return sweep.failures();
            }
            for (int pass = 0; pass < warmUps; pass++) {
                sweep.run(samples, shapes, 1, _ -> {});
                progress("Warmed up");
            }
            rows.addAll(sweep.run(samples, shapes, rounds, this::progress));
            return sweep.failures();
        }
    }

    private List<Row> connect() throws IOException, GeneralSecurityException, InvalidCertificateException {
        List<Row> rows = new ArrayList<>();
        try (Workspace workspace = workspace(1, VALUE_BYTES);
                ConnectBenchmark quorate = new ConnectBenchmark(workspace, true);
                ConnectBenchmark valkey = new ConnectBenchmark(workspace, false)) {
            for (boolean usesTls : List.of(false, true)) {
                rows.add(new Row(
                        "CPU time to connect with a password" + (usesTls ? " and TLS" : ""),
                        "",
                        Shape.ALONE.toString(),
                        ConnectBenchmark.CONNECTIONS,
                        false,
                        quorate.cpuMicros(usesTls, warmUps),
                        valkey.cpuMicros(usesTls, warmUps)));
            }
        }
        return rows;
    }
}

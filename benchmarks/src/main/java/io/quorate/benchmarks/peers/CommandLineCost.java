package io.quorate.benchmarks.peers;

import io.quorate.benchmarks.report.Goal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The median cost of one CLI invocation.
 *
 * @param seconds the elapsed time
 * @param cpuSeconds the CPU time of all threads
 */
public record CommandLineCost(double seconds, double cpuSeconds) {
    private static final int CALLS = 5;
    private static final double MAX_SECONDS = 0.4;
    private static final String FORM = "%.2f s";

    /** What is wanted of a read, beside a call that does nothing. */
    public static List<Goal> goals(QuorateStore cluster) {
        CommandLineCost read = of("get", "key-000000000000", "--controller=" + cluster.controller());
        CommandLineCost version = of("--version");
        String what = "`quorate get KEY`, %s (`--version`: " + FORM + ")";
        return List.of(
                Goal.atMost(what.formatted("time", version.seconds), read.seconds, FORM, MAX_SECONDS),
                Goal.atMost(what.formatted("CPU time", version.cpuSeconds), read.cpuSeconds, FORM, MAX_SECONDS));
    }

    private static CommandLineCost of(String... words) {
        List<String> command = Stream.concat(Stream.of(QuorateStore.script().toString()), Stream.of(words))
                .toList();
        List<CommandLineCost> calls =
                IntStream.range(0, CALLS).mapToObj(call -> once(command)).toList();
        return new CommandLineCost(
                middle(calls.stream().map(CommandLineCost::seconds)),
                middle(calls.stream().map(CommandLineCost::cpuSeconds)));
    }

    private static double middle(Stream<Double> figures) {
        return figures.sorted().skip(CALLS / 2).findFirst().orElseThrow();
    }

    private static CommandLineCost once(List<String> command) {
        long beginMicros = ProcessFigures.endedChildrenMicros();
        long beginNanos = System.nanoTime();
        try {
            int exit = new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start()
                    .waitFor();
            if (exit != 0) {
                throw new IllegalStateException("'%s' failed.".formatted(String.join(" ", command)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted.", e);
        }
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        return new CommandLineCost(seconds, (ProcessFigures.endedChildrenMicros() - beginMicros) / 1e6);
    }
}

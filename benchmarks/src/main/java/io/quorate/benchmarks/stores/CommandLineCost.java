package io.quorate.benchmarks.stores;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The median cost of one CLI invocation.
 *
 * @param command the arguments as the report shows them
 * @param seconds the elapsed time
 * @param cpuSeconds the CPU time of all threads
 */
public record CommandLineCost(String command, double seconds, double cpuSeconds) {
    private static final int CALLS = 5;

    /** Measures a read and, as a baseline, an invocation that sends no request. */
    static List<CommandLineCost> measure(QuorateStore cluster) {
        return List.of(
                of("get KEY", "get", "key-000000000000", "--controller=" + cluster.controller()),
                of("--version", "--version"));
    }

    private static CommandLineCost of(String title, String... arguments) {
        List<String> command = Stream.concat(Stream.of(QuorateStore.script().toString()), Stream.of(arguments))
                .toList();
        List<CommandLineCost> calls =
                IntStream.range(0, CALLS).mapToObj(call -> once(title, command)).toList();
        return new CommandLineCost(
                title,
                median(calls.stream().map(CommandLineCost::seconds)),
                median(calls.stream().map(CommandLineCost::cpuSeconds)));
    }

    private static double median(Stream<Double> results) {
        return results.sorted().skip(CALLS / 2).findFirst().orElseThrow();
    }

    private static CommandLineCost once(String title, List<String> command) {
        long beginMicros = ProcessStats.exitedChildrenMicros();
        long startNanos = System.nanoTime();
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
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return new CommandLineCost(title, seconds, (ProcessStats.exitedChildrenMicros() - beginMicros) / 1e6);
    }
}

package io.quorate.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The {@code quorate} command of the distribution. */
public final class Quorate {
    /** Short-lived processes gain nothing from the optimizing compiler. */
    static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";

    /** The AOT training run is the longest command. */
    private static final long TIMEOUT_SECONDS = 150;

    private static final Path DIST =
            Path.of(Objects.requireNonNull(System.getProperty("quorate.dist"), "quorate.dist is not set"));

    /** The AOT caches that the training run creates. */
    private static final List<Path> CACHES = Stream.of("quorate.aot", "verbs.aot")
            .map(DIST.resolve("lib")::resolve)
            .toList();

    static {
        try (FileChannel shared = FileChannel.open(
                        DIST.resolveSibling("rehearsal.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = shared.lock()) {
            if (!wasRehearsed() && Boolean.parseBoolean(System.getProperty("quorate.aot", "true"))) {
                unpackNativeLibraries();
                run("rehearse", Map.of(), List.of());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Quorate() {}

    /** Prepares the jars as {@code ./quorate} and the packages do, which saves each node half a second of CPU time. */
    private static void unpackNativeLibraries() {
        ProcessBuilder builder =
                new ProcessBuilder("../deploy/native", DIST.resolve("lib").toString());
        Ended ended = finish(new ChildProcess("native", builder, outputFile()), builder.command());
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    /** Whether the AOT caches exist. */
    public static boolean wasRehearsed() {
        return CACHES.stream().allMatch(Files::exists);
    }

    /** The exit code and output of a command. */
    public record Ended(int exitCode, String output) {
        public List<String> lines() {
            return output.lines().filter(line -> !line.isBlank()).toList();
        }
    }

    /** Creates a directory for a cluster or an output file. It is not deleted, so that failures can be investigated. */
    public static Path freshDirectory(String name) {
        try {
            Path target = Files.createDirectories(Path.of("target", "clusters").toAbsolutePath());
            return Files.createTempDirectory(target, name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the command with stdout and stderr redirected to the file. */
    public static Process start(Path output, Map<String, String> environment, List<String> arguments) {
        return start("quorate", output, environment, arguments).process();
    }

    static ChildProcess start(String program, Path output, Map<String, String> environment, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(DIST.resolve("bin").resolve(program).toString());
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        builder.environment().merge("QUORATE_JAVA_OPTS", SHORT_LIVED, (given, defaults) -> defaults + " " + given);
        return new ChildProcess(program, builder, output);
    }

    /** Runs a command to completion. */
    public static Ended run(Map<String, String> environment, List<String> arguments) {
        return run("quorate", environment, arguments);
    }

    private static Ended run(String program, Map<String, String> environment, List<String> arguments) {
        return finish(start(program, outputFile(), environment, arguments), arguments);
    }

    private static Path outputFile() {
        return freshDirectory("run").resolve("output.txt");
    }

    private static Ended finish(ChildProcess child, List<String> arguments) {
        boolean ended = child.awaitExit(Duration.ofSeconds(TIMEOUT_SECONDS));
        if (!ended) {
            child.process().destroyForcibly();
        }
        assertThat(ended).as("%s exits; output: %s", arguments, child.output()).isTrue();
        return new Ended(child.process().exitValue(), child.output());
    }

    static Ended run(String... arguments) {
        return run(Map.of(), List.of(arguments));
    }
}

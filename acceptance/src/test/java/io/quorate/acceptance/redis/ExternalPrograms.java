package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Runs the programs in {@code src/test/programs}, which exit with 0 if their assertions hold. */
public final class ExternalPrograms {
    private static final Path SOURCES = Path.of("src/test/programs").toAbsolutePath();
    private static final Duration RUN_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);

    /** A Python that can import redis-py, Celery and RQ. {@code ./quorate test} sets the variable. */
    private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "/usr/bin/python3");

    private ExternalPrograms() {}

    public static void run(String file, List<String> urls) throws IOException, InterruptedException {
        String source = SOURCES.resolve(file).toString();
        switch (file.substring(file.lastIndexOf('.'))) {
            case ".py" -> run(List.of(PYTHON, source), urls, Map.of("PYTHONDONTWRITEBYTECODE", "1"));
            case ".rb" -> run(List.of("ruby", source), urls, Map.of());
            default ->
                run(
                        List.of("node", source),
                        urls,
                        Map.of("NODE_PATH", nodeModules().toString()));
        }
    }

    /** Runs the default tests of {@code redis-benchmark}, which stops at the first error. Returns its output. */
    static String benchmark(String url, int requests) throws IOException, InterruptedException {
        return run(List.of("redis-benchmark", "--csv", "-n", Integer.toString(requests), "-u"), List.of(url), Map.of());
    }

    private static String run(List<String> program, List<String> urls, Map<String, String> environment)
            throws IOException, InterruptedException {
        return execute(Stream.concat(program.stream(), urls.stream()).toList(), environment, RUN_TIMEOUT);
    }

    /** Installs the npm packages into the user's cache, once for each content of {@code package.json}. */
    private static synchronized Path nodeModules() throws IOException, InterruptedException {
        Path manifest = SOURCES.resolve("package.json");
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path installed = Path.of(cache, "quorate", "npm-" + UUID.nameUUIDFromBytes(Files.readAllBytes(manifest)));
        if (!Files.exists(installed)) {
            Path partial = Files.createTempDirectory(Files.createDirectories(Path.of(cache, "quorate")), "partial-");
            Files.copy(manifest, partial.resolve("package.json"));
            List<String> install = List.of(
                    "npm",
                    "install",
                    "--prefix=" + partial,
                    "--no-package-lock",
                    "--no-audit",
                    "--no-fund",
                    "--ignore-scripts");
            execute(install, Map.of(), INSTALL_TIMEOUT);
            Files.move(partial, installed, StandardCopyOption.ATOMIC_MOVE);
        }
        return installed.resolve("node_modules");
    }

    private static String execute(List<String> command, Map<String, String> environment, Duration timeout)
            throws IOException, InterruptedException {
        Path output = Quorate.freshDirectory("program").resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            boolean hasEnded = process.waitFor(timeout);
            String printed = Files.readString(output);
            assertThat(hasEnded).as("%s exits; output: %s", command, printed).isTrue();
            assertThat(process.exitValue()).as("%s: %s", command, printed).isZero();
            return printed;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}

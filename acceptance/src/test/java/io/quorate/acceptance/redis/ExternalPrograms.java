package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Runs the programs in {@code src/test/programs}, which exit with 0 if their assertions hold. */
public final class ExternalPrograms {
    private static final Path SOURCES = Path.of("src/test/programs").toAbsolutePath();
    private static final Duration RUN_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);

    /** A Python that can import redis-py, Celery and RQ. {@code ./quorate test} sets the variable. */
    private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "/usr/bin/python3");

    private ExternalPrograms() {}

    /** Returns the program's output. */
    public static String run(String file, List<String> urls) throws IOException, InterruptedException {
        return execute(program(file, urls), RUN_TIMEOUT);
    }

    public static ProcessBuilder program(String file, List<String> arguments) throws IOException, InterruptedException {
        String interpreter =
                file.endsWith(".py") ? PYTHON : file.endsWith(".rb") ? "ruby" : file.endsWith(".php") ? "php" : "node";
        ProcessBuilder program =
                new ProcessBuilder(interpreter, SOURCES.resolve(file).toString());
        program.command().addAll(arguments);
        program.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        if (interpreter.equals("node")) {
            Path manifest = SOURCES.resolve(file).resolveSibling("package.json");
            program.environment().put("NODE_PATH", nodeModules(manifest).toString());
        }
        return program;
    }

    /** Runs the default tests of {@code redis-benchmark}, which stops at the first error. Returns its output. */
    static String benchmark(String url, int requests) throws IOException, InterruptedException {
        return execute(
                new ProcessBuilder("redis-benchmark", "--csv", "-n", Integer.toString(requests), "-u", url),
                RUN_TIMEOUT);
    }

    /** Installs the npm packages into the user's cache, once for each content of {@code package.json}. */
    private static synchronized Path nodeModules(Path manifest) throws IOException, InterruptedException {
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
            execute(new ProcessBuilder(install), INSTALL_TIMEOUT);
            Files.move(partial, installed, StandardCopyOption.ATOMIC_MOVE);
        }
        return installed.resolve("node_modules");
    }

    static String execute(ProcessBuilder program, Duration timeout) throws IOException, InterruptedException {
        Path output = Quorate.freshDirectory("program").resolve("output.txt");
        List<String> command = program.command();
        Process process = program.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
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

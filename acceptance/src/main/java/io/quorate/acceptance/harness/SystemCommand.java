package io.quorate.acceptance.harness;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs an operating system command with a timeout. */
public final class SystemCommand {
    private static final long TIMEOUT_SECONDS = 10;

    private SystemCommand() {}

    /**
     * The result of a command.
     *
     * @param output stdout and stderr, trimmed
     */
    public record ExitResult(int exitCode, String output) {}

    /** Runs the command. The exit code is 127 if it is not installed. */
    public static ExitResult run(String... command) {
        try {
            Process process = new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return new ExitResult(124, String.join(" ", command) + " timed out");
            }
            return new ExitResult(process.exitValue(), output);
        } catch (IOException notInstalled) {
            return new ExitResult(127, String.valueOf(notInstalled.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ExitResult(130, "interrupted");
        }
    }

    /** Runs the command and throws if it does not succeed. */
    public static void runOrThrow(String... command) {
        ExitResult result = run(command);
        if (result.exitCode() != 0) {
            throw new IllegalStateException("'" + String.join(" ", command) + "' failed: " + result.output());
        }
    }

    /** Throws {@link IllegalStateException} unless this process is root and the programs are on the PATH. */
    public static void requireRoot(String purpose, String... programs) {
        if (!isRoot()) {
            throw new IllegalStateException(purpose + " needs root");
        }
        for (String name : programs) {
            if (find(name).isEmpty()) {
                throw new IllegalStateException("the program '" + name + "' is not on the PATH");
            }
        }
    }

    /** Returns the program with this name on the PATH. */
    public static Optional<Path> find(String name) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public static boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException otherSystem) {
            return false;
        }
    }
}

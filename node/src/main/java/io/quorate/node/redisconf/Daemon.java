package io.quorate.node.redisconf;

import io.quorate.api.Bytes;
import io.quorate.core.port.Gate;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.failure.StartupException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Implements {@code daemonize yes}. A JVM cannot fork, so it starts the same command again in a new session. The output
 * of that process is shown until it is ready, and is lost afterwards, as in Redis.
 */
public final class Daemon {
    private static final String MARK = "quorate.daemon";

    private Daemon() {}

    static boolean isThisProcess() {
        return Boolean.getBoolean(MARK);
    }

    /**
     * Returns 0 once the new process serves its data, and otherwise the exit code of a failure.
     *
     * @param input what this process has read from standard input
     */
    public static int start(List<String> arguments, List<Bytes> input, Consumer<String> output)
            throws StartupException, InterruptedException {
        try {
            Process process = new ProcessBuilder(command(arguments))
                    .redirectErrorStream(true)
                    .start();
            try (OutputStream standardInput = process.getOutputStream()) {
                for (Bytes line : input) {
                    standardInput.write(line.toArray());
                    standardInput.write('\n');
                }
            }
            return awaitReady(process, output);
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot start in the background: " + FileFailure.reason(e) + ". Add --daemonize no.", e);
        }
    }

    /** A load ends by itself. Other nodes may be started only after this command has returned, so it does not wait for them. */
    static int awaitReady(Process process, Consumer<String> output) throws IOException, InterruptedException {
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            output.accept(line);
            if (line.equals("ready")) {
                return ExitCode.OK;
            }
            if (line.startsWith("Not ready after ") && !line.contains(Gate.CHECK)) {
                output.accept("The node does not serve yet. It keeps waiting in the background, as process "
                        + process.pid() + ".");
                return ExitCode.UNREACHABLE;
            }
        }
        return Math.max(process.waitFor(), ExitCode.FAILED);
    }

    private static List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst()
                .orElse("nohup"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-D" + MARK + "=true",
                "-cp",
                System.getProperty("java.class.path"),
                "io.quorate.cli.Main",
                "redis-server"));
        command.addAll(arguments);
        return command;
    }
}

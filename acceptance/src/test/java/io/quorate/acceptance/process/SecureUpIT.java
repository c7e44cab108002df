package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the instructions that {@code quorate up --secure} prints. */
@Tag("extended")
class SecureUpIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path DIRECTORY = Quorate.freshDirectory("secure");
    private static final Path DATA = DIRECTORY.resolve("quorate-data");
    private static final int PORT = PortBlock.free();

    private static Process up = start("first.txt", "--secure", "--workers=1", "--replicas=1", "--write-quorum=1");

    private static Process start(String output, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("up", "--data", DATA.toString(), "--port", "" + PORT));
        arguments.addAll(List.of(flags));
        return Quorate.start(DIRECTORY.resolve(output), Map.of(), arguments);
    }

    @AfterAll
    static void end() throws InterruptedException {
        up.destroy();
        assertThat(up.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    private static List<String> awaitCommands(String output) {
        await("lines to paste")
                .atMost(LIMIT)
                .until(() -> !up.isAlive() || !commands(output).isEmpty());
        return commands(output);
    }

    private static List<String> lines(String output) {
        try {
            return Files.readAllLines(DIRECTORY.resolve(output));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** All commands are printed in a single write. */
    private static List<String> commands(String output) {
        return lines(output).stream().filter(line -> line.startsWith("  ")).toList();
    }

    /** Runs the line in a shell in the cluster's directory and returns its output. */
    private static String pasted(String line) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", line).directory(DIRECTORY.toFile());
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = shell.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s: %s", line, new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .isZero();
        return printed;
    }

    @Test
    void thePrintedCommandsWorkAndARestartRetainsEverything() throws IOException, InterruptedException {
        List<String> commands = awaitCommands("first.txt");
        assertThat(commands).hasSize(3);
        assertThat(pasted(commands.getFirst())).startsWith("written");
        assertThat(pasted(commands.get(1))).contains("\"hello\"");
        boolean hasRedisCli = SystemCommand.run("redis-cli", "--version").exitCode() == 0;
        if (hasRedisCli) {
            assertThat(pasted(commands.getLast())).startsWith("hello");
        }
        assertThat(lines("first.txt")).anyMatch(line -> line.startsWith("user           admin, password "));
        String quorate = commands.getFirst().strip().split(" ", 2)[0];
        assertThat(lines("first.txt")).anyMatch(line -> line.startsWith("security       on"));
        assertThat(pasted(String.join(" && " + quorate, quorate + " status", " map greeting", " controller list")))
                .contains("security is on", "primary    https://")
                .doesNotContain("http://");

        pasted(quorate + " down");
        up = start("second.txt");
        awaitCommands("second.txt");
        assertThat(lines("second.txt")).noneMatch(line -> line.contains("password"));
        assertThat(pasted(quorate + " get greeting")).startsWith("hello");
        assertThat(lines("quorate-data/log.txt"))
                .as("only before there is an administrator")
                .filteredOn(line -> line.contains("TLS is no longer required"))
                .hasSize(1);
        Prerequisites.require(hasRedisCli, "The other commands work, but redis-cli is not on the PATH.");
    }
}

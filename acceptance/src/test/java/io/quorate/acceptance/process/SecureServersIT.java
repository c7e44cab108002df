package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The section "Securing a production cluster" of {@code docs/separate.md}, run as it is written, on free ports. */
@Tag("extended")
class SecureServersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern BLOCK = Pattern.compile("(?s)```bash\n(.*?)```");

    private final Path directory = Quorate.freshDirectory("servers");
    private final int port = PortBlock.free();
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        for (Process shell : started) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }

    @Test
    void the_documented_steps_work_and_a_certificate_for_another_host_is_reported()
            throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("quorate"),
                "#!/bin/sh\nexec '" + System.getProperty("quorate.dist") + "/bin/quorate' \"$@\"\n");
        assertThat(directory.resolve("quorate").toFile().setExecutable(true)).isTrue();
        List<String> steps = steps();
        assertThat(steps).hasSize(3);

        run(steps.getFirst());
        for (String line : steps.get(1).strip().lines().map(String::strip).toList()) {
            if (line.startsWith("ID=")) {
                String id = line.substring("ID=".length(), line.indexOf(' '));
                start("PORT=" + (id.equals("c1") ? port : port + 1) + " " + line, id);
            } else {
                run(line);
            }
        }
        awaitOutput("c1", "Set security to required");
        awaitOutput("w1", "Joined cluster");

        assertThat(run(steps.getLast())).contains("written", "hello");
        assertThat(run("CA_FILE=ca/ca.crt ./quorate get greeting --controller https://localhost:" + port
                        + " || echo $?"))
                .endsWith("9\n");
        assertThat(directory.resolve("w1.txt")).content().doesNotContain("Clients will reject");

        run("./quorate cert worker w2 w2-tls --authority ca --name localhost");
        start(
                "ID=w2 TLS_DIR=w2-tls PORT=" + (port + 2) + " CONTROLLER=https://localhost:" + port
                        + " ./quorate worker",
                "w2");
        awaitOutput("w2", "is not valid for 127.0.0.1");
    }

    private List<String> steps() throws IOException {
        String section = Files.readString(Path.of("../docs/separate.md"))
                .split("\n## Securing a production cluster\n", 2)[1]
                .split("\n## ", 2)[0];
        return BLOCK.matcher(section.replace(":8000", ":" + port))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private Process start(String script, String name) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".txt").toFile());
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        started.add(shell.start());
        return started.getLast();
    }

    private String run(String script) throws IOException, InterruptedException {
        Process shell = start(script, "step");
        boolean succeeded = shell.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) && shell.exitValue() == 0;
        String printed = Files.readString(directory.resolve("step.txt"));
        assertThat(succeeded).as("%s printed: %s", script, printed).isTrue();
        return printed;
    }

    private void awaitOutput(String id, String text) {
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(directory.resolve(id + ".txt")).content().contains(text));
    }
}

package io.quorate.acceptance.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.NetworkLock;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Short torture runs. Each injects every fault that it names. */
@Tag("alone")
@Tag("extended")
class TortureIT {
    private static final Logger LOG = LoggerFactory.getLogger(TortureIT.class);
    private static final String SEED = "20";
    private static final String FAULTS =
            "kill,kill-controller,pause,pause-controller,lose-disk,cut,fill-disk,slow-disk,packet-loss";

    private static final Path CLUSTERS = Path.of("target", "clusters").toAbsolutePath();

    @Test
    void no_write_is_lost_when_nodes_recover_from_their_disks() throws IOException {
        Path directory = CLUSTERS.resolve("torture-recovery");
        Prerequisites.require(
                SystemCommand.isRoot() && SystemCommand.find("strace").isPresent(), "Needs root and strace.");
        String printed = runWithoutViolations(
                directory,
                "--minutes=0.1",
                "--clients=8",
                "--faults=kill-all,power-loss,power-loss-all,old-disk,restart");

        assertThat(printed).containsPattern("relaxed .* [1-9]\\d* lost with the power");

        assertThat(report(directory).path("faults").propertyNames())
                .containsExactlyInAnyOrder("kill-all", "power-loss", "power-loss-all", "old-disk", "restart");
    }

    @Test
    void an_injected_bug_of_each_durability_is_found() throws IOException {
        Prerequisites.require(
                SystemCommand.isRoot() && SystemCommand.find("strace").isPresent(), "Needs root and strace.");

        Ended ended = run(
                CLUSTERS.resolve("torture-bugs"),
                "--minutes=0",
                "--clients=1",
                "--faults=kill-all",
                "--plant=early-reply,volatile-records");

        assertThat(ended.exitCode()).as(ended.printed()).isEqualTo(ExitCode.VIOLATION);
        assertThat(ended.printed())
                .containsPattern("the durable database \\d+ has lost [1-9]")
                .containsPattern("the relaxed database 4 has lost [1-9]");
    }

    @Test
    void a_short_run_has_no_violations_and_a_tampered_history_is_detected() throws IOException {
        Path directory = CLUSTERS.resolve("torture");
        String printed;
        try (var _ = NetworkLock.toChangeInterfaces()) {
            printed = runWithoutViolations(directory, "--minutes=1", "--backup=2", "--faults=" + FAULTS);
        }

        assertThat(printed)
                .contains("restores: 2,")
                .doesNotContain("before its turn")
                .containsPattern("transfer +[1-9]\\d* applied, [1-9]\\d* atomic reads.* 2 restores")
                .containsPattern("job .* [1-9]\\d* delivered.* [1-9]\\d* long requests")
                .containsPattern("lock +[1-9]\\d* acquired")
                .containsPattern("search +[1-9]\\d* applied.* [1-9]\\d* results compared")
                .containsPattern("script +[1-9]\\d* applied")
                .containsPattern("[1-9]\\d* collections compared");
        assertThat(torture("--check=" + changed(directory)).exitCode()).isEqualTo(ExitCode.VIOLATION);

        // A run continues until each fault has had its turn. Two that overlap share one description.
        JsonNode report = report(directory);
        String injected = String.join("\n", report.required("strikes").findValuesAsString("what"));
        assertThat(injected)
                .contains(
                        "kill -9 of w",
                        "kill -9 of the controller",
                        "SIGSTOP of w",
                        "SIGSTOP of c",
                        "loss of the disk");
        JsonNode omitted = report.required("notMade");
        Prerequisites.require(omitted.isEmpty(), "The run passed without these faults: " + omitted);
        assertThat(injected)
                .contains(" cut from ", "syncs of ", "packet loss")
                .containsPattern("disk of w\\d (completely full|filled)");
    }

    /** Logs and returns the output, which lists the injected and the unsupported faults. */
    private static String runWithoutViolations(Path directory, String... options) throws IOException {
        Ended ended = run(directory, options);
        assertThat(ended.exitCode()).as(ended.printed()).isZero();
        LOG.warn("{}", ended.printed());
        return ended.printed();
    }

    private static Ended run(Path directory, String... options) throws IOException {
        Files.createDirectories(CLUSTERS);
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--seed=" + SEED, "--data=" + directory, "--port=" + PortBlock.free()));
        return torture(words.toArray(String[]::new));
    }

    private static JsonNode report(Path directory) {
        return new JsonMapper().readTree(directory.resolve("report.json"));
    }

    /** The recorded history with one read that saw what was never written. */
    private static Path changed(Path directory) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(directory.resolve("history.jsonl")));
        int read = 0;
        while (!lines.get(read).contains("\"found\":\"")) {
            read++;
        }
        lines.set(read, lines.get(read).replaceFirst("\"found\":\"[^\"]*\"", "\"found\":\"planted\""));
        return Files.write(directory.resolve("changed.jsonl"), lines);
    }

    private record Ended(int exitCode, String printed) {}

    private static Ended torture(String... words) {
        StringWriter printed = new StringWriter();
        CommandLine command = ToolCommand.commandLine(new TortureMain())
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed));
        return new Ended(command.execute(words), printed.toString());
    }
}

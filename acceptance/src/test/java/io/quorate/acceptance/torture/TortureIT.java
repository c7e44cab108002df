package io.quorate.acceptance.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.NetworkLock;
import io.quorate.acceptance.cluster.PortBlock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import picocli.CommandLine;

/** A short torture run. Faults that this machine does not support are skipped and reported. */
class TortureIT {
    private static final String SEED = "20";
    private static final String FAULTS = "kill,kill-controller,pause,pause-controller,lose-disk,cut,fill-disk";

    @AutoClose
    final NetworkLock network = NetworkLock.toChangeInterfaces();

    @Test
    void a_short_run_has_no_violations_and_a_tampered_history_is_detected(TestReporter reporter) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "clusters").toAbsolutePath())
                .resolve("torture");

        Ended ended = torture(
                "--minutes=0.6",
                "--seed=" + SEED,
                "--backup=2",
                "--faults=" + FAULTS,
                "--data=" + directory,
                "--port=" + PortBlock.free());

        reporter.publishEntry("torture", ended.printed());
        assertThat(ended.exitCode()).as(ended.printed()).isZero();
        assertThat(ended.printed())
                .contains("restores: 2,")
                .containsPattern("transfer +[1-9]\\d* applied, [1-9]\\d* atomic reads.* 2 restores")
                .containsPattern("lock +[1-9]\\d* acquired")
                .containsPattern("script +[1-9]\\d* applied")
                .containsPattern("[1-9]\\d* collections compared");
        assertThat(torture("--check=" + changed(directory)).exitCode()).isEqualTo(TortureMain.VIOLATION);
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
        CommandLine command =
                TortureMain.commandLine().setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed));
        return new Ended(command.execute(words), printed.toString());
    }
}

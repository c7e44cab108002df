package io.quorate.acceptance.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.ToolCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Runs the fuzzer against an in-process cluster. */
@Tag("extended")
class FuzzIT {
    @Test
    void ten_thousand_random_requests_get_valid_responses_and_the_cluster_survives(TestReporter reporter)
            throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "clusters").toAbsolutePath())
                .resolve("fuzz");
        StringWriter printed = new StringWriter();

        int exitCode = ToolCommand.commandLine(new FuzzMain(false))
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute("--requests=10000", "--seed=20", "--data=" + directory, "--port=" + PortBlock.free());

        reporter.publishEntry("fuzz", printed.toString());
        assertThat(exitCode).as(printed.toString()).isZero();
        assertThat(printed.toString()).contains("No violations found.");
    }
}

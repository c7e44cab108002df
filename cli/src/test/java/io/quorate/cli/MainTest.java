package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.failure.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behavior common to all commands. */
class MainTest {
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreStreams() {
        System.setOut(out);
        System.setErr(err);
    }

    @Test
    void aFailedWriteToStdoutFailsTheCommand() {
        assertThat(Main.run(failing("No space left on device"), "up", "--help")).isEqualTo(ExitCode.FAILED);
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .contains("The output is incomplete: No space left on device.");
    }

    @Test
    void aBrokenPipeIsNotReported() {
        assertThat(Main.run(failing("Broken pipe"), "up", "--help")).isEqualTo(ExitCode.OK);
        assertThat(errors.size()).isZero();
    }

    @Test
    void anArgumentStartingWithAnAtSignIsNotExpanded(@TempDir Path directory) throws IOException {
        Path team = Files.writeString(directory.resolve("team"), "what the file holds");

        assertThat(Main.commandLine()
                        .parseArgs("put", "handle", "@" + team)
                        .subcommand()
                        .matchedPositionalValue(1, ""))
                .isEqualTo("@" + team);
    }

    private static OutputStream failing(String why) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(why);
            }
        };
    }
}

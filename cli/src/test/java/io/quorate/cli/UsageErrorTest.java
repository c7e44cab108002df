package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Errors that are detected before anything starts produce one line and an exit code. */
class UsageErrorTest {

    @TempDir
    Path directory;

    private final StringWriter errors = new StringWriter();
    private final StringWriter printed = new StringWriter();

    static Stream<Arguments> wrongCommandLines() {
        return Stream.of(
                Arguments.of("up --workers 0", "--workers must be from 1 to 99, not 0"),
                Arguments.of("up --workers 100", "1 to 99"),
                Arguments.of("up --controllers 2", "1, 3 or 5"),
                Arguments.of("up --port 65000", "--port must be from 1 to 64000, not 65000"),
                Arguments.of("up --replicas 2 --write-quorum 3", "cannot exceed the number of replicas"),
                Arguments.of("up --workers 1", "--write-quorum 1"),
                Arguments.of("up --partitions 100", "power of two"),
                Arguments.of("up --storage tape", "one of rocksdb, json"),
                Arguments.of("worker --port none", "PORT is 'none' (from --port)"),
                Arguments.of("worker --host 0.0.0.0 --port 8001", "Set ADDRESS"),
                Arguments.of("up --host 0.0.0.0", "Add --secure. To serve"),
                Arguments.of("worker --host 0.0.0.0 --address http://192.0.2.1:8001", "PROTECTED_MODE=no"),
                Arguments.of("worker --redis-bind 192.0.2.1", "PROTECTED_MODE=no"),
                Arguments.of("controller --host 192.0.2.1", "TLS_DIR"),
                Arguments.of("controller --host 0.0.0.0 --controllers c1@192.0.2.1:1:2 --id c1", "PROTECTED_MODE=no"),
                Arguments.of("serve --host 0.0.0.0", "Set PASSWORD"),
                Arguments.of("serve --address http://192.0.2.1:8000", "PROTECTED_MODE=no"),
                Arguments.of("worker --port 65000", "PEER_PORT"),
                Arguments.of("controller --controllers c1@a:1:2,c2@b:1:2", "1, 3 or 5"),
                Arguments.of("controller --config none.properties", "--config"),
                Arguments.of("config set COLOUR 3", "not a cluster-wide setting"),
                Arguments.of("config set REPLICAS many", "an integer from 1 to 7"),
                Arguments.of("config set PARTITIONS 128", "fixed"));
    }

    @ParameterizedTest
    @MethodSource("wrongCommandLines")
    void anInvalidSettingExitsWithOneLineAndCode2(String line, String expected) {
        String data = line.startsWith("up")
                ? " --data " + directory
                : line.startsWith("serve") ? " --data-dir " + directory : "";

        assertThat(run(line + data)).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().lines()).singleElement().asString().contains(expected);
    }

    @Test
    void anUnknownCommandOrFlagExitsWithCode2() {
        assertThat(run("fly")).isEqualTo(ExitCode.USAGE);
        assertThat(run("up --wrokers 3")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void localClusterCommandsReportAMissingCluster() {
        for (String command : new String[] {
            "down", "stop w1", "start w1", "kill w1", "pause w1", "resume w1", "status", "get k", "put k v", "watch"
        }) {
            errors.getBuffer().setLength(0);
            assertThat(run(command + " --data " + directory)).isEqualTo(ExitCode.FAILED);
            assertThat(errors.toString().lines()).singleElement().asString().contains("quorate up");
        }
    }

    @Test
    void upLeavesNoLogInTheDirectoryOfAnotherCommand() throws IOException {
        Files.createFile(directory.resolve("dump.rdb"));
        System.clearProperty("quorate.log.file");

        assertThat(run("up --data " + directory)).isEqualTo(ExitCode.FAILED);
        // Logging starts once in a JVM, so only this shows where it would go.
        assertThat(System.getProperty("quorate.log.file")).isNull();
        assertThat(directory.toFile().list()).containsOnly("dump.rdb");
    }

    @Test
    void aPortInUseIsReported() throws IOException {
        // The controller's ports must be free too, which is not certain in the ephemeral range.
        try (ServerSocket taken = new ServerSocket(6_711, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort() - 1;

            assertThat(run("up --workers 3 --port " + port + " --data " + directory))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(errors.toString().lines())
                    .singleElement()
                    .asString()
                    .contains("Cannot bind port " + taken.getLocalPort())
                    .contains("w1");
        }
    }

    @Test
    void aDataDirectoryOfANewerReleaseIsNotModified() throws IOException {
        Files.writeString(directory.resolve("cluster.json"), "{\"format\": 9}");

        assertThat(run("up --data " + directory)).isEqualTo(ExitCode.FAILED);
        assertThat(errors.toString().lines()).singleElement().asString().contains("format 9");
        assertThat(directory.resolve("cluster.json")).hasContent("{\"format\": 9}");
    }

    @Test
    void anUnreachableClusterIsNotReportedAsAFailedWrite() {
        assertThat(run("put k v --controller http://127.0.0.1:1")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(errors.toString().lines()).singleElement().asString().contains("No controller or worker returned");
        assertThat(run("put k v -o json --worker http://127.0.0.1:1")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(printed.toString()).contains("\"outcome\":\"not_applied\"");
    }

    private int run(String line) {
        return Main.commandLineFor(line.split(" "))
                .setErr(new PrintWriter(errors, true))
                .setOut(new PrintWriter(printed, true))
                .execute(line.split(" "));
    }
}

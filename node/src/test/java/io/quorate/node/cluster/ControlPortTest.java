package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.platform.failure.CommandFailedException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlPortTest {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final NodeProcess SELF = NodeProcess.of(ProcessHandle.current(), List.of("up"));

    @TempDir
    Path root;

    @Test
    void aCallerWithTheTokenIsServed() throws Exception {
        try (ControlPort port = new ControlPort((action, id) -> action + " " + id)) {
            ControlFile file = new ControlFile(ControlFile.FORMAT, port.port(), port.token, true, SELF);

            assertThat(ControlPort.call(file, "stop", "w1", TIMEOUT_MILLIS)).isEqualTo("stop w1");
        }
    }

    @Test
    void aFailureReachesTheCaller() throws Exception {
        ControlPort.Handler refusing = (action, id) -> {
            throw new CommandFailedException("not now");
        };
        try (ControlPort port = new ControlPort(refusing)) {
            ControlFile file = new ControlFile(ControlFile.FORMAT, port.port(), port.token, true, SELF);

            assertThatThrownBy(() -> ControlPort.call(file, "stop", "w1", TIMEOUT_MILLIS))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessage("not now");
        }
    }

    @Test
    void aCallerWithoutTheTokenIsIgnored() throws Exception {
        ControlPort.Handler never = (action, id) -> {
            throw new AssertionError("an unauthenticated request was executed");
        };
        try (ControlPort port = new ControlPort(never)) {
            ControlFile file = new ControlFile(ControlFile.FORMAT, port.port(), "guessed", true, SELF);

            assertThatThrownBy(() -> ControlPort.call(file, "down", "", TIMEOUT_MILLIS))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("is not responding");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "null", "{\"token\":null}", "[]", ""})
    void anIncompleteRequestIsIgnored(String request) throws Exception {
        try (ControlPort port = new ControlPort((action, id) -> action + " " + id);
                ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                Socket caller = new Socket(server.getInetAddress(), server.getLocalPort())) {
            caller.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));

            port.serve(server.accept());

            assertThat(caller.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void onlyItsOwnerCanReadTheFile() throws Exception {
        Path file = root.resolve("control.json");

        new ControlFile(ControlFile.FORMAT, 1, "secret", false, SELF).write(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(ControlFile.ofRunning(file))
                .get()
                .extracting(ControlFile::token)
                .isEqualTo("secret");
    }

    @Test
    void theFileOfAnExitedProcessIsIgnored() throws Exception {
        Path file = root.resolve("control.json");
        NodeProcess gone = new NodeProcess(SELF.pid(), 0, List.of("up"));

        new ControlFile(ControlFile.FORMAT, 1, "secret", false, gone).write(file);

        assertThat(ControlFile.ofRunning(file)).isEmpty();
    }
}

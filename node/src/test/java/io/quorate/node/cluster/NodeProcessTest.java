package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.cluster.Signals.Signal;
import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the recorded process is signalled, never one that reused its PID. */
class NodeProcessTest {
    private static final List<String> COMMAND = List.of("sleep", "600");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long AN_HOUR_MILLIS = 3_600_000;

    @TempDir
    Path root;

    private final Process sleeper = start();
    private final NodeProcess process = NodeProcess.of(sleeper.toHandle(), COMMAND);

    private static Process start() {
        try {
            return new ProcessBuilder(COMMAND).start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void end() {
        sleeper.destroyForcibly();
    }

    @Test
    void theProcessFileIdentifiesTheProcess() throws Exception {
        NodeFiles node = new NodeFiles(root, "w1");

        node.record(process);

        assertThat(node.liveProcess()).contains(process);
        assertThat(root.resolve("pid")).hasContent(sleeper.pid() + "\n");
        assertThat(Files.readString(root.resolve("process.json")))
                .isEqualTo("{\"pid\":" + sleeper.pid() + ",\"startMillis\":" + process.startMillis()
                        + ",\"command\":[\"sleep\",\"600\"]}\n");
    }

    @Test
    void aReusedPidIsNotMistakenForTheProcess() {
        NodeProcess earlier = new NodeProcess(process.pid(), process.startMillis() - AN_HOUR_MILLIS, COMMAND);

        assertThat(process.isAlive()).isTrue();
        assertThat(earlier.isAlive()).isFalse();
        assertThatThrownBy(() -> Signals.send(earlier, Signal.KILL)).isInstanceOf(CommandFailedException.class);
        assertThat(sleeper.isAlive()).isTrue();
    }

    @Test
    void anExitedProcessIsNotAlive() throws Exception {
        Signals.send(process, Signal.KILL);

        assertThat(Signals.awaitExit(process, LIMIT)).isTrue();
        assertThat(process.isAlive()).isFalse();
        assertThat(sleeper.waitFor()).isEqualTo(128 + 9);
    }

    @Test
    void aPausedProcessCanBeTerminated() throws Exception {
        Signals.send(process, Signal.STOP);

        ChildNode.terminate(process);

        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void aCorruptProcessFileIsIgnored() throws Exception {
        Files.writeString(root.resolve("process.json"), "{");

        assertThat(new NodeFiles(root, "w1").liveProcess()).isEmpty();
    }

    @Test
    void theLastLineOfALogIsFound() throws Exception {
        NodeFiles node = new NodeFiles(root, "w1");
        assertThat(node.lastLine()).isEmpty();
        Files.writeString(node.log(), "one\ntwo\n\n");
        assertThat(node.lastLine()).isEqualTo("two");
    }
}

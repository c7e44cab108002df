package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.MetadataLog;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a controller process while it commits commands. */
@Tag("slow")
class RatisMetadataLogKillTest {
    private static final int KILLS = 2;
    private static final int COMMITTED_BEFORE_EACH = 70;

    @TempDir
    private Path directory;

    @Test
    void committedCommandsSurviveAKill() throws IOException, InterruptedException {
        int port = RatisGroups.peers(1).getFirst().port();
        Path noted = directory.resolve("committed");
        for (int kill = 1; kill <= KILLS; kill++) {
            Process controller = start(port, noted);
            int enough = kill * COMMITTED_BEFORE_EACH;
            Eventually.holds(enough + " commands are committed", () -> count(noted) >= enough);
            controller.destroyForcibly().waitFor();
        }
        assertThat(recovered(port))
                .startsWith(IntStream.range(0, count(noted))
                        .mapToObj(KilledController::command)
                        .toArray(String[]::new));
    }

    private List<String> recovered(int port) {
        RecordingListener listener = new RecordingListener();
        try (MetadataLog log = RatisGroups.open(KilledController.settings(directory, port), listener)) {
            Eventually.holds("it is active", () -> log.activity().active());
            return listener.commandsWhenActivated();
        }
    }

    private Process start(int port, Path noted) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledController.class.getName(),
                        directory.toString(),
                        Integer.toString(port),
                        noted.toString())
                .redirectErrorStream(true)
                .redirectOutput(new File(directory.toFile(), "output"))
                .start();
    }

    /** Counts the recorded commands, whose numbers are consecutive from 0. */
    private static int count(Path noted) {
        try {
            return Files.exists(noted)
                    ? Math.toIntExact(Files.readString(noted).lines().distinct().count())
                    : 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

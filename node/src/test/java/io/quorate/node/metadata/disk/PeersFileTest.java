package io.quorate.node.metadata.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.disk.PeersFile.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersFileTest {
    private static final Membership MEMBERSHIP = new Membership(
            "my cluster",
            "c2",
            List.of(
                    new ControllerPeer("c1", "localhost", 9000),
                    new ControllerPeer("c2", "::1", 9100),
                    new ControllerPeer("c3", "host-3.example", 9200)));
    private static final String GOLDEN = """
        quorate-controllers 1
        group my cluster
        self c2
        controller c1 localhost 9000
        controller c2 ::1 9100
        controller c3 host-3.example 9200
        crc32c ffe1690b
        """;

    @TempDir
    private Path directory;

    @Test
    void version1MatchesTheGoldenText() throws IOException {
        PeersFile.write(directory, MEMBERSHIP);

        assertThat(Files.readString(PeersFile.in(directory))).isEqualTo(GOLDEN);
    }

    @Test
    void version2MatchesTheGoldenText() throws IOException, MetadataLogException {
        PeersFile.write(directory, MEMBERSHIP.reconfigured());

        assertThat(PeersFile.in(directory))
                .hasContent("quorate-controllers 2\ngroup my cluster\nself c2\ncrc32c 66c2c5da\n");
        assertThat(PeersFile.read(directory)).contains(MEMBERSHIP.reconfigured());
    }

    @Test
    void theFileRoundTrips() throws IOException, MetadataLogException {
        assertThat(PeersFile.read(directory)).isEmpty();
        PeersFile.write(directory, MEMBERSHIP);
        assertThat(PeersFile.read(directory)).contains(MEMBERSHIP);
    }

    @Test
    void everyChangedCharacterIsDetected() throws IOException {
        for (int i = 0; i < GOLDEN.length(); i++) {
            StringBuilder changed = new StringBuilder(GOLDEN);
            changed.setCharAt(i, '#');
            Files.writeString(PeersFile.in(directory), changed);
            assertThatExceptionOfType(MetadataLogException.class).isThrownBy(() -> PeersFile.read(directory));
        }
    }

    @Test
    void aNewerVersionIsNamedInTheError() throws IOException {
        Files.writeString(PeersFile.in(directory), "quorate-controllers 3\nsomething else\n");
        assertThatExceptionOfType(MetadataLogException.class)
                .isThrownBy(() -> PeersFile.read(directory))
                .withMessageContaining("format version 3");
    }
}

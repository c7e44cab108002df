package io.quorate.node.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.platform.failure.StartupException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFileTest {
    private static final NodeFile NODE =
            new NodeFile("n1", "n1.5c98dc", true, List.of("http://a:8000", "http://b:8000"));
    private static final String GOLDEN = """
            format=1
            id=n1
            controller=n1.5c98dc
            founder=true
            controllers=http://a:8000,http://b:8000
            checksum=8266b05a
            """;

    @TempDir
    Path directory;

    @Test
    void theFormatNeverChanges() throws Exception {
        NODE.write(directory);

        assertThat(Files.readString(directory.resolve("node"))).isEqualTo(GOLDEN);
        assertThat(NodeFile.read(directory)).contains(NODE);
    }

    @Test
    void everyChangedByteIsDetected() throws Exception {
        for (int index = 0; index < GOLDEN.length(); index++) {
            byte[] changed = GOLDEN.getBytes(StandardCharsets.UTF_8);
            changed[index] ^= 2;
            Files.write(directory.resolve("node"), changed);

            assertThatThrownBy(() -> NodeFile.read(directory)).isInstanceOf(StartupException.class);
        }
    }

    @Test
    void aNewerFormatIsNamed() throws Exception {
        Files.writeString(directory.resolve("node"), "format=2\nother=1\n");

        assertThatThrownBy(() -> NodeFile.read(directory)).hasMessageContaining("format version 2");
    }
}

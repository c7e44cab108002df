package io.quorate.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.directory.NodeState.Section;
import io.quorate.platform.failure.StartupException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStateTest {
    private static final NodeIdentity NODE =
            new NodeIdentity("n1", "n1.5c98dc", true, List.of("http://a:8000", "http://b:8000"));
    private static final String GOLDEN = """
            format=2
            identity.controller=n1.5c98dc
            identity.controllers=http://a:8000,http://b:8000
            identity.founder=true
            identity.id=n1
            load.complete=false
            checksum=55b72d8e
            """;

    @TempDir
    Path root;

    private Path file() {
        return root.resolve(".quorate/node");
    }

    @Test
    void theFormatNeverChanges() throws Exception {
        NodeState state = TestDirectories.state(root);
        state.put(Section.LOAD, Map.of("complete", false));
        state.put(Section.USERS, Map.of("declaration", "AA=="));
        NODE.store(state);
        assertThat(TestDirectories.state(root).get(Section.USERS)).contains(Map.of("declaration", "AA=="));
        state.remove(Section.USERS);

        assertThat(Files.readString(file())).isEqualTo(GOLDEN);
        assertThat(NodeIdentity.of(TestDirectories.state(root))).contains(NODE);
    }

    @Test
    void everyChangedOrMissingByteIsDetected() throws Exception {
        DataDirectory directory = TestDirectories.node(root);
        for (int index = 0; index < GOLDEN.length(); index++) {
            byte[] changed = GOLDEN.getBytes(StandardCharsets.UTF_8);
            changed[index] ^= 2;
            Files.write(file(), changed);
            assertThatThrownBy(() -> NodeState.read(directory)).isInstanceOf(StartupException.class);

            Files.writeString(file(), GOLDEN.substring(0, index));
            assertThatThrownBy(() -> NodeState.read(directory)).hasMessageContaining("is corrupt");
        }
    }

    @Test
    void aNewerFormatIsNamed() throws Exception {
        DataDirectory directory = TestDirectories.node(root);
        Files.writeString(file(), "format=3\nother=1\n");

        assertThatThrownBy(() -> NodeState.read(directory)).hasMessageContaining("format version 3");
    }

    @Test
    void aChangeThatCannotBeStoredHasNoEffect() throws Exception {
        NodeState state = TestDirectories.state(root);

        assertThatIOException().isThrownBy(() -> state.put(Section.SNAPSHOT, Map.of("owner", "two\nlines")));

        assertThat(state.get(Section.SNAPSHOT)).isEmpty();
        assertThat(file()).doesNotExist();
    }
}

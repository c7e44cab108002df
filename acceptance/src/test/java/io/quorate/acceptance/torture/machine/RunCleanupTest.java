package io.quorate.acceptance.torture.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCleanupTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aDirectoryWithOtherFilesIsNotTouched() throws IOException {
        Path mine = Files.writeString(directory.resolve("mine"), "kept");

        assertThatThrownBy(() -> RunCleanup.remove(directory)).hasMessageContaining("--data");

        assertThat(mine).hasContent("kept");
    }

    @Test
    void theDirectoryOfAnEarlierRunIsEmptied() throws IOException {
        RunCleanup.remove(directory);
        Files.createDirectories(directory.resolve("w1/data"));
        Files.writeString(directory.resolve("w1/data/log"), "old");
        RunCleanup.markFinished(directory);

        RunCleanup.remove(directory);

        assertThat(directory.resolve("w1")).doesNotExist();
    }

    @Test
    void theDirectoryOfALiveRunIsNotTouched() {
        RunCleanup.remove(directory);

        assertThatThrownBy(() -> RunCleanup.remove(directory)).hasMessageContaining("is using");
    }
}

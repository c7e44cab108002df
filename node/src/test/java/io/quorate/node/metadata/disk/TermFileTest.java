package io.quorate.node.metadata.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TermFileTest {
    @TempDir
    private Path directory;

    private final List<Path> synced = new ArrayList<>();

    private void electedAt(long millis) throws IOException {
        Path file = Files.writeString(directory.resolve("raft-meta"), "term=" + millis);
        Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    }

    @Test
    void theDirectoryIsSyncedOncePerTermBeforeItsFirstEntries() throws IOException {
        TermFile file = new TermFile(directory, synced::add);
        for (long term = 1; term <= 2; term++) {
            electedAt(term);
            file.beforeEntries();
            file.beforeEntries();
            assertThat(synced).hasSize((int) term).containsOnly(directory);
        }
    }
}

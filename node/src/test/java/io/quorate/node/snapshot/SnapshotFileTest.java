package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.TestDirectories;
import io.quorate.node.snapshot.SnapshotFile.Origin;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotFileTest {
    @TempDir
    private Path root = Path.of("");

    private SnapshotFile snapshot() throws IOException, StartupException {
        Path data = root.resolve("d/quorate");
        return new SnapshotFile(
                RedisFiles.in(root.resolve("d")), TestDirectories.node(data), TestDirectories.state(data));
    }

    private void save(String content, boolean isRequested) throws IOException, StartupException {
        snapshot().install(Files.writeString(root.resolve("d/temp"), content), isRequested);
    }

    /** Runs after the file system's coarse clock has advanced. */
    private void shell(String script) throws Exception {
        String tick = "touch t0; until touch t1; [ -n \"$(find t1 -newer t0)\" ]; do :; done; ";
        Process shell = new ProcessBuilder("sh", "-ec", tick + script)
                .directory(root.toFile())
                .start();
        assertThat(shell.waitFor()).as(script).isZero();
    }

    @BeforeEach
    void saveOnce() throws Exception {
        shell("mkdir -p d/quorate/.quorate; touch d/quorate/.quorate/LOCK");
        save("first", false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cp -p d/dump.rdb copy                                | NODE
        mv d e; cp -r e d                                    | NODE
        mv d e; cp -a e d                                    | NODE
        tar cf a.tar d; mv d e; tar xf a.tar                 | NODE
        chown -R $(id -u) d                                  | NODE
        chmod 400 d/dump.rdb                                 | NODE
        ln d/dump.rdb link                                   | NODE
        mv d/dump.rdb copy                                   | ABSENT
        cp -p d/dump.rdb copy; cp -p copy d/dump.rdb         | TOUCHED
        mv d/dump.rdb copy; mv copy d/dump.rdb               | TOUCHED
        cp d/dump.rdb copy; cp copy d; cp copy d/dump.rdb    | OTHER
        cp -p d/dump.rdb copy; mv copy d/dump.rdb            | OTHER
        cp d/dump.rdb c; cp c d/dump.rdb; chown -R $(id -u) d | OTHER
        tar cf a.tar d; tar xf a.tar                         | OTHER
        mv d e; cp -a e d; echo other > d/dump.rdb           | OTHER
        rm d/quorate/.quorate/node                           | OTHER
        """)
    void aRestoreIsToldFromWhatHappensToTheWholeDirectory(String script, Origin origin) throws Exception {
        shell(script);

        assertThat(snapshot().origin()).isEqualTo(origin);
    }

    @Test
    void aFileThatSomebodyHasPutThereIsNeitherReplacedNorRemoved() throws Exception {
        shell("printf restored > d/dump.rdb");

        assertThatThrownBy(() -> save("second", true)).hasMessageContaining("was not written by this node");
        snapshot().retire();
        snapshot().record(true);

        assertThat(snapshot().path()).hasContent("restored");
        assertThat(snapshot().wasCurrent()).isFalse();
    }

    @Test
    void onlyARequestedSaveReplacesAFileThatWasTouched() throws Exception {
        shell("ln d/dump.rdb link; rm link");

        assertThatThrownBy(() -> save("second", false)).isInstanceOf(IOException.class);
        save("second", true);

        assertThat(snapshot().path()).hasContent("second");
        assertThat(snapshot().origin()).isEqualTo(Origin.NODE);
    }

    @Test
    void anArchiveOverTheDirectoryIsNoticedButNotOneInItsPlace() throws Exception {
        shell("cp -a d old");
        snapshot().record(true);
        assertThat(snapshot().wasCurrent()).isTrue();

        shell("cp -a old/. d");
        assertThat(snapshot().isOverwritten()).isTrue();

        shell("rm -r d; cp -a old d");
        assertThat(snapshot().isOverwritten()).isFalse();
    }

    @Test
    void theRecordHasGoldenFields() throws Exception {
        assertThat(TestDirectories.state(root.resolve("d/quorate"))
                        .get(NodeState.Section.SNAPSHOT)
                        .orElseThrow())
                .containsOnlyKeys("generation", "stopped", "owner", "home", "lock", "files")
                .containsEntry("generation", "2")
                .containsEntry("stopped", "false")
                .containsEntry("owner", "serve")
                .hasEntrySatisfying("files", files -> assertThat(files).matches("[0-9a-f]{1,8}( [^ ,]+){4}"));
    }
}

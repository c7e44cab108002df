package io.quorate.node.metadata.ratis;

import static io.quorate.node.metadata.ratis.GroupUnderTest.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in a controller's directory, the startup checks on them, and cleanup on close. */
@Tag("slow")
class RatisMetadataDirectoryTest {
    private static final long RARELY = 1_000_000;

    @TempDir
    private Path directory;

    private final RecordingListener listener = new RecordingListener();

    private MetadataLogSettings settings(List<ControllerPeer> peers) {
        return RatisGroups.settings(directory, "c1", peers, RARELY);
    }

    private static void assertRejected(MetadataLogSettings settings, String... words) {
        assertThatExceptionOfType(MetadataLogException.class)
                .isThrownBy(() -> RatisMetadataLog.open(
                        settings, new GroupTls(Optional.empty(), false), new RecordingListener(), failure -> {}))
                .satisfies(refused ->
                        assertThat(refused.getMessage()).contains(words).doesNotContain("\n"));
    }

    private void commitCommands(List<ControllerPeer> peers, int commands, int commandBytes, long snapshotEveryEntries) {
        String command = "x".repeat(commandBytes);
        try (GroupUnderTest group = new GroupUnderTest(
                1,
                (id, recorder) ->
                        RatisGroups.open(RatisGroups.settings(directory, id, peers, snapshotEveryEntries), recorder))) {
            group.commit(command, commands);
        }
    }

    @Test
    void aDirectoryOfAnotherGroupIsRejected() {
        List<ControllerPeer> peers = RatisGroups.peers(3);
        commitCommands(peers.subList(0, 1), 1, 10, RARELY);
        assertRejected(settings(peers), "controller c1 of 1", "controller c1 of 3", "Nothing was changed");
        MetadataLogSettings renamed = new MetadataLogSettings(
                "c1",
                peers.subList(0, 1),
                "other",
                directory.resolve("c1"),
                "127.0.0.1",
                MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                false,
                false);
        assertRejected(renamed, "cluster 'test'", "cluster 'other'");
    }

    @Test
    void aChangedMemberIdInTheSettingsIsRejected() {
        List<ControllerPeer> peers = RatisGroups.peers(3);
        RatisGroups.open(settings(peers), listener).close();
        List<ControllerPeer> others = List.of(peers.get(0), peers.get(1), new ControllerPeer("c4", "elsewhere", 9000));
        assertRejected(settings(others), "c4=elsewhere:9000");
    }

    @Test
    void aSingleControllerMayChangeItsAddress() {
        commitCommands(RatisGroups.peers(1), 3, 10, RARELY);
        try (MetadataLog moved = RatisGroups.open(settings(RatisGroups.peers(1)), listener)) {
            Eventually.holds("it is active", () -> moved.activity().active());
            assertThat(listener.commandsWhenActivated()).hasSize(3);
        }
    }

    @Test
    void aPortInUseFailsStartupAndLeavesTheDirectoryUsable() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        int port = peers.getFirst().port();
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertRejected(settings(peers), "127.0.0.1:" + port, "Stop the process that uses the port");
        }
        RatisGroups.open(settings(peers), listener).close();
    }

    @Test
    void snapshotsCompactTheLog() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 200, 20_000, 20);
        assertThat(names("snapshot.")).hasSizeLessThanOrEqualTo(MetadataLogLimits.SNAPSHOTS_RETAINED);
        assertThat(names("log_"))
                .isNotEmpty()
                .noneMatch(name -> name.startsWith("log_0-"))
                .hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void anInterruptedPurgeIsCompleted() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 200, 20_000, RARELY);
        Path first = files("log_0-").getFirst();
        byte[] content = Files.readAllBytes(first);
        commitCommands(peers, 20, 20_000, 20);
        assertThat(first).doesNotExist();
        Files.write(first, content);
        try (MetadataLog log = RatisGroups.open(settings(peers), listener)) {
            Eventually.holds("it is active", () -> log.activity().active());
            assertThat(listener.commandsWhenActivated()).hasSize(220);
        }
    }

    @Test
    void aCorruptSnapshotIsRejected() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 50, 100, 20);
        for (Path snapshot : files("snapshot.")) {
            byte[] content = Files.readAllBytes(snapshot);
            content[content.length / 2] ^= 1;
            Files.write(snapshot, content);
        }
        assertRejected(settings(peers), "snapshot.", "corrupt (checksum mismatch)", "Restore the directory");
    }

    @Test
    void aPartialSnapshotIsDeleted() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 50, 100, 20);
        Path unfinished = files("snapshot.").getFirst().resolveSibling("snapshot.9_99.unfinished");
        Files.writeString(unfinished, "half");
        RatisGroups.open(settings(peers), listener).close();
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void aTornLastEntryIsTruncated() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 3, 20_000, RARELY);
        Path segment = openSegment();
        byte[] content = Files.readAllBytes(segment);
        byte[] torn = new byte[content.length + 50_000];
        System.arraycopy(content, 0, torn, 0, (content.length - 100) / 4_096 * 4_096);
        Files.write(segment, torn);
        try (MetadataLog log = RatisGroups.open(settings(peers), listener)) {
            Eventually.holds("it is active", () -> log.activity().active());
            assertThat(listener.commandsWhenActivated()).isEqualTo(numbered("x".repeat(20_000), 2));
        }
    }

    @Test
    void aCorruptEntryIsRejected() throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(1);
        commitCommands(peers, 3, 20_000, RARELY);
        Path segment = openSegment();
        byte[] content = Files.readAllBytes(segment);
        content[content.length / 2] ^= 1;
        Files.write(segment, content);
        assertRejected(settings(peers), "is corrupt", "Nothing was changed");
    }

    @Test
    void closingLeavesNoNonDaemonThreads() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        RatisGroups.start(directory, 3, RARELY).close();
        Eventually.holds(
                "only daemons are left",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .allMatch(thread -> thread.isDaemon() || before.contains(thread)));
    }

    private Path openSegment() throws IOException {
        return files("log_inprogress_").getFirst();
    }

    private Set<String> names(String prefix) throws IOException {
        return files(prefix).stream().map(file -> file.getFileName().toString()).collect(Collectors.toSet());
    }

    /** Returns the controller's files with this prefix, excluding snapshot digests. */
    private List<Path> files(String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .filter(file -> !file.getFileName().toString().endsWith(".md5"))
                    .toList();
        }
    }

    @Test
    void aSnapshotWhoseDigestCannotBeWrittenFailsTheLog() throws Exception {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        MetadataLogSettings settings = RatisGroups.settings(directory, "c1", RatisGroups.peers(1), 4);
        try (RatisMetadataLog log = RatisMetadataLog.open(
                        settings, new GroupTls(Optional.empty(), false), listener, failure::complete);
                Stream<Path> files = Files.walk(directory)) {
            Eventually.holds("it is active", () -> log.activity().active());
            Path snapshots =
                    files.filter(file -> file.endsWith("sm")).findFirst().orElseThrow();
            for (int index = 1; index <= 8; index++) {
                String name = "snapshot." + log.activity().epoch() + "_" + index + ".md5.tmp";
                Files.createDirectories(snapshots.resolve(name).resolve("obstacle"));
            }
            for (int command = 0; command < 8; command++) {
                log.propose(Bytes.utf8("command"), _ -> {});
            }
            assertThat(failure.get(30, TimeUnit.SECONDS)).hasMessageContaining(".md5.tmp");
            assertThat(log.activity().active()).isFalse();
        }
    }
}

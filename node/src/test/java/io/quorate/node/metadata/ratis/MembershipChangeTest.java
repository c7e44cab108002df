package io.quorate.node.metadata.ratis;

import static io.quorate.node.metadata.ratis.GroupUnderTest.numbered;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.disk.TornTail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adding and removing controllers in a running group, and recovery from quorum loss. */
@Tag("slow")
class MembershipChangeTest {
    private static final long SNAPSHOT_EVERY_ENTRIES = 4;
    private static final int ELECTION_TIMEOUT_MILLIS = 1_000;

    @TempDir
    private Path directory;

    private final List<ControllerPeer> peers = new ArrayList<>(RatisGroups.peers(5));
    private final Map<String, Throwable> ended = new ConcurrentHashMap<>();

    /** Each controller always restarts with its original settings. */
    private GroupUnderTest group(int founders) {
        return new GroupUnderTest(founders, (id, listener) -> {
            boolean joins = peers.indexOf(peer(id)) >= founders;
            MetadataLogSettings settings = new MetadataLogSettings(
                    id,
                    joins ? List.of(peer(id)) : peers.subList(0, founders),
                    "test",
                    directory.resolve(id),
                    "127.0.0.1",
                    SNAPSHOT_EVERY_ENTRIES,
                    ELECTION_TIMEOUT_MILLIS,
                    joins,
                    false);
            try {
                return RatisMetadataLog.open(
                        settings, new GroupTls(Optional.empty(), false), listener, failure -> ended.put(id, failure));
            } catch (MetadataLogException refused) {
                throw new IllegalStateException(refused);
            }
        });
    }

    private ControllerPeer peer(String id) {
        return peers.get(Integer.parseInt(id.substring(1)) - 1);
    }

    private void add(GroupUnderTest group, String id) {
        GroupMember active = ((RatisMetadataLog) group.log(group.active())).member;
        group.start(id);
        List<ControllerPeer> after = new ArrayList<>(active.members());
        after.add(peer(id));
        assertThat(active.change(active.members(), after)).isTrue();
    }

    private void awaitEnd(GroupUnderTest group, String id) {
        Eventually.holds(id + " stops", () -> ended.containsKey(id));
        group.stop(id);
        assertThatThrownBy(() -> group.start(id)).hasMessageContaining(id + " was removed from the group");
    }

    @Test
    void aGroupGrowsToFiveAndShrinksToOneWithoutLosingCommands() {
        try (GroupUnderTest group = group(1)) {
            group.commit("command", 6);
            List.of("c2", "c3", "c4", "c5").forEach(id -> add(group, id));
            group.stop("c1");
            group.commit("command7");
            group.start("c1");
            group.awaitCommands(numbered("command", 7));

            String last = group.active();
            GroupMember active = ((RatisMetadataLog) group.log(last)).member;
            assertThat(active.change(peers.subList(0, 4), peers.subList(0, 3)))
                    .as("the expected membership is stale")
                    .isFalse();
            List<String> leaving =
                    group.running().stream().filter(id -> !id.equals(last)).toList();
            for (String id : leaving) {
                List<ControllerPeer> after = new ArrayList<>(active.members());
                after.remove(peer(id));
                assertThat(active.change(active.members(), after)).isTrue();
            }
            leaving.forEach(id -> awaitEnd(group, id));
            group.stop(last);
            group.start(last);
            group.commit("command8");
            group.awaitCommands(numbered("command", 8));
        }
    }

    @Test
    void aSecondControllerThatCrashedJustBeforeItWasAddedCanElectTheFirst() throws IOException {
        try (GroupUnderTest group = group(1)) {
            add(group, "c2");
            group.running().forEach(group::stop);
            dropLastConfiguration(directory.resolve("c2"));

            List.of("c1", "c2").forEach(group::start);
            group.commit("command1");
            group.awaitCommands(numbered("command", 1));
        }
    }

    /** Leaves the log with the joint configuration as its last entry. */
    private static void dropLastConfiguration(Path controller) throws IOException {
        Path segment;
        try (Stream<Path> files = Files.walk(controller)) {
            segment = files.filter(file -> String.valueOf(file.getFileName()).startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] last = TornTail.entries(segment).getLast();
        RaftConfigurationProto dropped =
                LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(last)).getConfigurationEntry();
        assertThat(List.of(dropped.getOldPeersCount(), dropped.getPeersCount())).containsExactly(0, 2);
        byte[] bytes = Files.readAllBytes(segment);
        int offset = new String(bytes, ISO_8859_1).lastIndexOf(new String(last, ISO_8859_1));
        Files.write(segment, Arrays.copyOf(bytes, offset));
        Files.deleteIfExists(segment.resolveSibling("raft-meta.conf"));
    }

    @Test
    void aRemovedFounderThatIsResetWaitsToBeAddedAgain() throws Exception {
        try (GroupUnderTest group = group(1)) {
            group.commit("command1");
            List.of("c2", "c3").forEach(id -> add(group, id));
            group.stop("c1");
            GroupMember active = ((RatisMetadataLog) group.log(group.active())).member;
            assertThat(active.change(active.members(), peers.subList(1, 3))).isTrue();
            group.start("c1");
            Eventually.holds("c1 stops", () -> ended.containsKey("c1"));
            group.stop("c1");

            MetadataDirectory.resetIfRemoved(directory.resolve("c1"));
            group.start("c1");
            assertThat(((RatisMetadataLog) group.log("c1")).member.members()).isEmpty();
            group.stop("c1");
            add(group, "c1");
            group.commit("command2");
            group.awaitCommands(numbered("command", 2));
        }
    }

    @Test
    void aChangedAddressIsLoggedSoThatTheNextControllerCanMove() {
        try (GroupUnderTest group = group(1)) {
            add(group, "c2");
            List<ControllerPeer> elsewhere = RatisGroups.peers(2);
            for (int i = 1; i >= 0; i--) {
                String id = peers.get(i).id();
                group.running().forEach(group::stop);
                peers.set(i, elsewhere.get(i));
                List.of("c1", "c2").forEach(group::start);
                GroupMember active = ((RatisMetadataLog) group.log(group.active())).member;
                Eventually.holds("the address of " + id + " is known", active::hasUnloggedAddress);
                assertThat(active.logAddresses()).isTrue();
                assertThat(active.hasUnloggedAddress()).isFalse();
            }
        }
    }

    @Test
    void aRecoveredControllerContinuesAloneAndFormerMembersStopWhenTheyReturn() throws Exception {
        try (GroupUnderTest group = group(3)) {
            group.commit("command", 6);
            group.awaitCommands(numbered("command", 6));
            group.running().forEach(group::stop);

            RecordingListener read = new RecordingListener();
            Path own = directory.resolve("c1");
            Path aside = ControllerRecovery.read(own, read).forceNewGroup(read.snapshot(), 1_234);
            assertThat(ControllerRecovery.read(aside, new RecordingListener()).members())
                    .hasSize(3);
            // As if the power had failed before the last step.
            Files.move(own.resolve(MetadataDirectory.STORAGE), own.resolve(MetadataDirectory.NEXT_STORAGE));
            List.of("c2", "c3").forEach(group::start);
            group.commit("of the former group");
            List<String> former = List.of(group.active(), group.standby());
            group.start("c1");
            former.forEach(id -> awaitEnd(group, id));

            assertThat(((RatisMetadataLog) group.log("c1")).recoveredAtMillis).contains(1_234L);
            add(group, "c4");
            group.commit("command7");
            group.awaitCommands(numbered("command", 7));
        }
    }
}

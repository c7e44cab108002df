package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** A controller that lost its data must not help to undo entries that it had acknowledged. */
@Tag("slow")
class VoteGuardTest {
    private static final long RARELY = 1_000_000;

    @TempDir
    private Path directory;

    @Test
    void aControllerThatLostItsDataDoesNotElectOneThatMissedACommit() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(VoteGuard.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        try (GroupUnderTest group = RatisGroups.start(directory, 3, RARELY)) {
            group.commit("first");
            group.awaitCommands(List.of("first"));
            String behind = group.standby();
            group.stop(behind);
            group.commit("second");
            String whole = group.active();
            String emptied = group.standby();
            group.running().forEach(group::stop);
            Files.move(directory.resolve(emptied), directory.resolve("lost"));

            logger.addAppender(logged);
            List.of(behind, emptied).forEach(group::start);
            Eventually.holds(
                    "a vote is granted or rejected",
                    () -> group.log(behind).activity().active() || !logged.list.isEmpty());
            assertThat(group.log(behind).activity().active()).isFalse();

            group.start(whole);
            group.awaitCommands(List.of("first", "second"));
            group.stop(group.active());
            group.commit("third");
            group.awaitCommands(List.of("first", "second", "third"));
        } finally {
            logger.detachAppender(logged);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 1000000", "true, 2"})
    void anIdleLeaderCatchesUpAFollowerThatLostItsData(boolean joins, long snapshotEveryEntries) throws IOException {
        List<ControllerPeer> peers = RatisGroups.peers(3);
        Path lost = directory.resolve("lost");
        GroupUnderTest.Opener opener = (id, listener) -> {
            MetadataLogSettings settings = new MetadataLogSettings(
                    id,
                    peers,
                    "test",
                    directory.resolve(id),
                    "127.0.0.1",
                    snapshotEveryEntries,
                    1_500,
                    joins && Files.exists(lost),
                    !joins);
            return RatisGroups.open(settings, listener);
        };
        try (GroupUnderTest group = new GroupUnderTest(3, opener)) {
            group.commit("command", 5);
            group.awaitCommands(GroupUnderTest.numbered("command", 5));
            String emptied = group.standby();
            group.stop(emptied);
            Files.move(directory.resolve(emptied), lost);
            group.start(emptied);

            group.awaitCommands(GroupUnderTest.numbered("command", 5));
            Eventually.holds(
                    "it may vote",
                    () -> !Files.exists(directory.resolve(emptied).resolve(MetadataDirectory.NO_VOTE)));
        }
    }

    private MetadataLogSettings settings() {
        return RatisGroups.settings(directory, "c1", RatisGroups.peers(3), RARELY);
    }

    private static RequestVoteRequestProto vote(String candidate, String voter, long lastTerm, boolean preVote) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(candidate))
                        .setReplyId(ByteString.copyFromUtf8(voter)))
                .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(lastTerm))
                .setPreVote(preVote)
                .build();
    }

    /** Whether the pre-vote of a controller whose log ends in that term counts for c1. */
    private static boolean counts(VoteGuard guard, String voter, long term) throws IOException {
        RequestVoteReplyProto granted = RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true))
                .setTerm(term)
                .setLastEntry(TermIndexProto.newBuilder().setTerm(term))
                .build();
        return guard.filterReply(vote("c1", voter, 0, true), granted)
                .getServerReply()
                .getSuccess();
    }

    private static void append(VoteGuard guard, long lastTerm, long lastIndex) throws IOException {
        guard.appended(
                AppendEntriesRequestProto.newBuilder()
                        .setLeaderTerm(5)
                        .setLeaderCommit(9)
                        .setPreviousLog(
                                TermIndexProto.newBuilder().setTerm(lastTerm).setIndex(lastIndex))
                        .build(),
                AppendEntriesReplyProto.newBuilder()
                        .setResult(AppendEntriesReplyProto.AppendResult.SUCCESS)
                        .build());
    }

    @Test
    void twoEmptyControllersDoNotBootstrapIfAThirdHasALog() throws Exception {
        MetadataDirectory own = MetadataDirectory.open(settings());
        VoteGuard guard = new VoteGuard(settings(), own);

        assertThat(counts(guard, "c2", 0)).as("before c3 was polled").isFalse();
        counts(guard, "c3", 4);
        assertThat(counts(guard, "c2", 0)).isFalse();
        assertThatIOException().isThrownBy(() -> guard.beforeVoting(vote("c2", "c1", 0, false)));
    }

    @Test
    void withJoinAutoAnUnreachableControllerPreventsBootstrapping() throws Exception {
        MetadataDirectory own = MetadataDirectory.open(settings());
        var awaitingAll = new MetadataLogSettings(
                "c1", settings().peers(), "test", settings().directory(), "127.0.0.1", RARELY, 1_500, false, true);
        VoteGuard guard = new VoteGuard(awaitingAll, own);

        guard.voteRequestFailed(vote("c1", "c3", 0, true));
        assertThat(counts(guard, "c2", 0)).isFalse();
        assertThat(counts(guard, "c3", 0)).isTrue();
    }

    @Test
    void aGroupBootstrapsWithoutAnUnreachableController() throws Exception {
        MetadataDirectory own = MetadataDirectory.open(settings());
        VoteGuard guard = new VoteGuard(settings(), own);

        guard.voteRequestFailed(vote("c1", "c3", 0, true));
        assertThat(counts(guard, "c2", 0)).isTrue();
        guard.beforeVoting(vote("c2", "c1", 0, true));
        assertThat(own.mayVote()).isFalse();
        guard.beforeVoting(vote("c2", "c1", 0, false));
        assertThat(own.mayVote()).isTrue();
    }

    @Test
    void votingResumesOnlyAfterCatchingUpWithACurrentLeaderEvenAcrossRestarts() throws Exception {
        MetadataDirectory.open(settings());
        Files.createDirectory(directory.resolve("c1").resolve(MetadataDirectory.STORAGE));
        MetadataDirectory own = MetadataDirectory.open(settings());
        VoteGuard guard = new VoteGuard(settings(), own);

        assertThatIOException().as("c3 has not reported its term").isThrownBy(() -> guard.beforeFollowing("c2", 4));
        counts(guard, "c3", 5);
        assertThatIOException().as("c2 was deposed").isThrownBy(() -> guard.beforeFollowing("c2", 4));
        guard.beforeFollowing("c3", 5);
        append(guard, 5, 8);
        append(guard, 4, 9);
        assertThat(own.mayVote()).isFalse();
        append(guard, 5, 9);
        assertThat(MetadataDirectory.open(settings()).mayVote()).isTrue();
    }
}

package io.quorate.node.metadata.ratis;

import static io.quorate.node.metadata.ratis.GroupUnderTest.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.node.metadata.ControllerPeer;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers that restart with addresses that differ from those in the log. */
@Tag("slow")
class MovedControllersTest {
    private static final long RARELY = 1_000_000;

    @TempDir
    private Path directory;

    private List<ControllerPeer> peers = RatisGroups.peers(3);

    private GroupUnderTest group() {
        return new GroupUnderTest(
                3, (id, listener) -> RatisGroups.open(RatisGroups.settings(directory, id, peers, RARELY), listener));
    }

    @Test
    void theGroupRecoversWhenAllAddressesChangeAtOnce() {
        try (GroupUnderTest group = group()) {
            group.commit("before", 2);
        }
        peers = RatisGroups.peers(3);
        try (GroupUnderTest group = group()) {
            group.commit("after", 1);
            group.awaitCommands(List.of("before1", "before2", "after1"));
        }
    }

    @Test
    void theGroupStaysAvailableWhenAddressesChangeOneAtATime() {
        try (GroupUnderTest group = group()) {
            List<ControllerPeer> elsewhere = RatisGroups.peers(3);
            for (int i = 0; i < 3; i++) {
                group.commit("command" + (i + 1));
                group.stop("c" + (i + 1));
                List<ControllerPeer> moved = new ArrayList<>(peers);
                moved.set(i, elsewhere.get(i));
                peers = moved;
                group.start("c" + (i + 1));
            }
            group.commit("command4");
            group.awaitCommands(numbered("command", 4));
            assertThat(group.running()).hasSize(3);
        }
    }

    @Test
    void aReplyFromAnotherControllerAtAStaleAddressIsRejected() throws ConnectException {
        RaftPeerId request = RaftPeerId.valueOf("c2");
        RaftRpcReplyProto own = RaftRpcReplyProto.newBuilder()
                .setReplyId(request.toByteString())
                .build();

        GroupTransport.verifyResponder(request, own);
        assertThatExceptionOfType(ConnectException.class)
                .isThrownBy(() -> GroupTransport.verifyResponder(RaftPeerId.valueOf("c3"), own));
    }
}

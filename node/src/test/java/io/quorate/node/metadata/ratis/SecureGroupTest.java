package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TestCertificates;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyRpcProxy;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group in which one controller gets its certificate later than the others. */
@Tag("slow")
class SecureGroupTest {
    private static final long RARELY = 1_000_000;

    @TempDir
    private Path directory;

    private TestCertificates certified;
    private final List<ControllerPeer> peers = RatisGroups.peers(3);
    private final Map<String, NodeTls> encryptions = new HashMap<>();

    @BeforeEach
    void anAuthority() {
        certified = new TestCertificates(directory);
    }

    private GroupTls tls(String id) {
        Optional<NodeTls> encryption = Optional.ofNullable(encryptions.get(id));
        try {
            return SecureLinks.of(
                            encryption,
                            new Subject(Subject.Kind.CONTROLLER, id),
                            directory.resolve("required-" + id),
                            false)
                    .group();
        } catch (StartupException e) {
            throw new IllegalStateException(e);
        }
    }

    private void certify(String id) {
        encryptions.put(id, certified.encryption(new Subject(Subject.Kind.CONTROLLER, id)));
    }

    private GroupUnderTest group() {
        return new GroupUnderTest(
                3,
                (id, listener) ->
                        RatisGroups.open(RatisGroups.settings(directory, id, peers, RARELY), tls(id), listener));
    }

    @Test
    void aPlaintextControllerIsAcceptedUntilTlsIsRequiredAndThenPeersMustAuthenticate() throws IOException {
        certify("c2");
        certify("c3");
        try (GroupUnderTest group = group()) {
            group.commit("mixed");
            group.stop("c1");
            certify("c1");
            group.start("c1");
            encryptions.values().forEach(encryption -> encryption.require(true));
            group.commit("required");
            group.awaitCommands(List.of("mixed", "required"));

            assertThat(isAccepted(tls("c3"), "c3")).isTrue();
            assertThat(isAccepted(tls("c3"), "c2")).isFalse();
            assertThat(isAccepted(new GroupTls(Optional.empty(), false), "c3")).isFalse();
        }
    }

    @Test
    void failedHandshakesDoNotBlockTheConnectionsToOtherControllers() throws IOException {
        List.of("c1", "c2", "c3").forEach(this::certify);
        ControllerAddresses addresses = new ControllerAddresses(RatisGroups.settings(directory, "c3", peers, RARELY));
        addresses.logged(new ControllerPeer(
                "replaced", "", peers.get(1).host(), peers.get(1).port()));
        GroupConnector calls = new GroupConnector(new RaftProperties(), addresses, tls("c3"));
        try (GroupUnderTest group = group()) {
            group.commit("started");
            encryptions.values().forEach(encryption -> encryption.require(true));
            NettyRpcProxy healthy = calls.open(RaftPeer.newBuilder().setId("c1").build());
            CompletableFuture<Void> handshakes = CompletableFuture.runAsync(() -> {
                for (int attempt = 0; attempt < 100; attempt++) {
                    assertThatThrownBy(() -> calls.open(
                                    RaftPeer.newBuilder().setId("replaced").build()))
                            .isInstanceOf(ConnectException.class);
                }
            });
            do {
                assertThatThrownBy(() -> send(healthy, "c3")).isInstanceOf(GroupMismatchException.class);
            } while (!handshakes.isDone());
            handshakes.join();
        } finally {
            calls.close();
        }
    }

    /** Whether c1 responds to a peer with this TLS configuration that claims the given ID. */
    private boolean isAccepted(GroupTls as, String claimedId) throws IOException {
        MetadataLogSettings settings = RatisGroups.settings(directory, "c3", peers, RARELY);
        GroupConnector calls = new GroupConnector(new RaftProperties(), new ControllerAddresses(settings), as);
        try (NettyRpcProxy proxy = calls.open(RaftPeer.newBuilder().setId("c1").build())) {
            send(proxy, claimedId);
            return true;
        } catch (AlreadyClosedException | ClosedChannelException refused) {
            return false;
        } catch (IOException response) {
            // An error reply, because the request names an unknown group.
            return true;
        } finally {
            calls.close();
        }
    }

    private static void send(NettyRpcProxy proxy, String claimedId) throws IOException {
        RaftRpcRequestProto head = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(claimedId))
                .setReplyId(ByteString.copyFromUtf8("c1"))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.randomId().toByteString()))
                .setCallId(1)
                .build();
        RaftNettyServerRequestProto message = RaftNettyServerRequestProto.newBuilder()
                .setStartLeaderElectionRequest(
                        StartLeaderElectionRequestProto.newBuilder().setServerRequest(head))
                .build();
        proxy.send(head, message);
    }
}

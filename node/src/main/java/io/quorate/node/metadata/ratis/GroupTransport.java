package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.netty.NettyRpcProxy;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.SpanContextProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's Netty transport, extended with address changes and certificate authentication.
 *
 * <p>Ratis retains the address that a controller joined with. Leaders therefore advertise their current address in each
 * append, and candidates in each vote request; a follower that the leader cannot find becomes a candidate. Every reply
 * must come from the intended controller: the address may now belong to another one, whose acknowledgement would count
 * twice.
 */
final class GroupTransport extends RaftServerRpcWithProxy<NettyRpcProxy, PeerProxyMap<NettyRpcProxy>> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupTransport.class);
    private static final String HTTP = "quorate.http";
    private static final String HOST = "quorate.host";
    private static final String PORT = "quorate.port";
    private static final String FACTORY = "quorate.factory";

    private final RaftServer server;
    private final GroupListener listener;
    private final ControllerAddresses addresses;
    private final GroupConnector connector;
    private final VoteGuard guard;

    /** The replication progress of each follower while this controller leads. */
    private final Map<RaftPeerId, FollowerInfo> followers;

    /** The unreachable controllers, with the last logged reason. */
    private final Map<RaftPeerId, String> unreachable = new ConcurrentHashMap<>();

    private GroupTransport(RaftServer server, Factory factory, GroupConnector connector) {
        super(server::getId, id -> new PeerProxyMap<>(id.toString(), connector::open));
        RaftProperties properties = server.getProperties();
        InetSocketAddress address =
                new InetSocketAddress(NettyConfigKeys.Server.host(properties), NettyConfigKeys.Server.port(properties));
        this.listener = new GroupListener(server, factory.tls(), factory.guard(), address, this::learnAddress);
        this.guard = factory.guard();
        this.followers = factory.followers();
        this.addresses = factory.addresses();
        this.connector = connector;
        this.server = server;
    }

    /** Instantiated by Ratis through reflection. */
    static final class Type implements RpcType {
        @Override
        public String name() {
            return Type.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.getNonNull(FACTORY, Factory.class);
        }
    }

    private record Factory(
            ControllerAddresses addresses, GroupTls tls, VoteGuard guard, Map<RaftPeerId, FollowerInfo> followers)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return new Type();
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
            followers.put(follower.getId(), follower);
            return ServerFactory.super.newLogAppender(division, state, follower);
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new GroupTransport(server, this, new GroupConnector(server.getProperties(), addresses, tls));
        }
    }

    /** The parameters for building a server with this transport. */
    static Parameters parameters(ControllerAddresses addresses, GroupTls tls, VoteGuard guard) {
        Parameters parameters = new Parameters();
        parameters.put(FACTORY, new Factory(addresses, tls, guard, new ConcurrentHashMap<>()), Factory.class);
        return parameters;
    }

    private void learnAddress(RaftRpcRequestProto header) {
        RaftPeerId id = RaftPeerId.valueOf(header.getRequestorId());
        Map<String, String> context = header.getSpanContext().getContextMap();
        if (context.containsKey(HOST)) {
            ControllerPeer peer = new ControllerPeer(
                    id.toString(),
                    context.getOrDefault(HTTP, ""),
                    context.getOrDefault(HOST, ""),
                    Integer.parseInt(context.getOrDefault(PORT, "")));
            if (addresses.advertised(peer)) {
                LOG.info("Controller {} changed its address to {}", peer.id(), peer.address());
                getProxies().resetProxy(id);
            }
        }
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(peer -> addresses.logged(ControllerPeer.of(peer)));
        super.addRaftPeers(peers);
    }

    private RaftRpcRequestProto withAddress(RaftRpcRequestProto header) {
        ControllerPeer self = addresses.self();
        SpanContextProto.Builder address = SpanContextProto.newBuilder()
                .putContext(HTTP, self.http())
                .putContext(HOST, self.host())
                .putContext(PORT, Integer.toString(self.port()));
        return header.toBuilder().setSpanContext(address).build();
    }

    @Override
    public RpcType getRpcType() {
        return SupportedRpcType.NETTY;
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return listener.address();
    }

    @Override
    protected void startImpl() throws IOException {
        listener.start();
    }

    @Override
    public void closeImpl() throws IOException {
        listener.close();
        super.closeImpl();
        connector.close();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto header = withAddress(request.getServerRequest());
        try {
            RaftNettyServerReplyProto response = call(
                    header,
                    message -> message.setRequestVoteRequest(request.toBuilder().setServerRequest(header)),
                    reply -> reply.getRequestVoteReply().getServerReply());
            return guard.filterReply(request, response.getRequestVoteReply());
        } catch (IOException | RuntimeException failed) {
            guard.voteRequestFailed(request);
            throw failed;
        }
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        RaftRpcRequestProto header = withAddress(request.getServerRequest());
        AppendEntriesReplyProto response = call(
                        header,
                        message -> message.setAppendEntriesRequest(
                                request.toBuilder().setServerRequest(header)),
                        reply -> reply.getAppendEntriesReply().getServerReply())
                .getAppendEntriesReply();
        FollowerInfo follower = followers.get(RaftPeerId.valueOf(header.getReplyId()));
        if (response.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY
                && response.getNextIndex() == RaftLog.LEAST_VALID_LOG_INDEX
                && follower != null
                && follower.getMatchIndex() != RaftLog.INVALID_LOG_INDEX) {
            // The follower has lost its data. Ratis would keep counting the lost entries, and resend none while the log
            // is idle. This is the only call that lowers the match index.
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        }
        return response;
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return call(
                        request.getServerRequest(),
                        message -> message.setInstallSnapshotRequest(request),
                        reply -> reply.getInstallSnapshotReply().getServerReply())
                .getInstallSnapshotReply();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return call(
                        request.getServerRequest(),
                        message -> message.setStartLeaderElectionRequest(request),
                        reply -> reply.getStartLeaderElectionReply().getServerReply())
                .getStartLeaderElectionReply();
    }

    private RaftNettyServerReplyProto call(
            RaftRpcRequestProto header,
            UnaryOperator<RaftNettyServerRequestProto.Builder> content,
            Function<RaftNettyServerReplyProto, RaftRpcReplyProto> replyHeader)
            throws IOException {
        RaftPeerId target = RaftPeerId.valueOf(header.getReplyId());
        try {
            if (connector.needsTlsUpgrade(target)) {
                getProxies().resetProxy(target);
            }
            RaftNettyServerRequestProto message =
                    content.apply(RaftNettyServerRequestProto.newBuilder()).build();
            RaftNettyServerReplyProto reply = getProxies().getProxy(target).send(header, message);
            verifyResponder(target, replyHeader.apply(reply));
            if (unreachable.remove(target) != null) {
                LOG.info("Controller {} is reachable again", target);
            }
            return reply;
        } catch (IOException | RuntimeException failed) {
            if (Era.isRejection(failed)) {
                RaftServer.Division own = server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
                own.getStateMachine().event().notifyServerShutdown(RoleInfoProto.getDefaultInstance(), false);
            }
            // A failed TLS handshake is wrapped in an exception with a message for the operator.
            boolean tlsFailed = failed instanceof ConnectException && failed.getCause() instanceof SSLException;
            logUnreachable(target, tlsFailed ? " (" + failed.getMessage() + ")" : "");
            getProxies().handleException(target, failed, false);
            throw failed;
        }
    }

    private void logUnreachable(RaftPeerId target, String reason) {
        String before = unreachable.get(target);
        if (before == null || !(reason.isEmpty() || reason.equals(before))) {
            unreachable.put(target, reason);
            LOG.info(
                    "Controller {} is unreachable at {}{}; retrying",
                    target,
                    addresses.of(target.toString()).address(),
                    reason);
        }
    }

    /** Rejects a reply from the wrong controller. The exception makes the transport resolve the address again. */
    static void verifyResponder(RaftPeerId target, RaftRpcReplyProto reply) throws ConnectException {
        RaftPeerId responder = RaftPeerId.valueOf(reply.getReplyId());
        if (!responder.equals(target)) {
            throw new ConnectException(
                    "Expected a reply from controller " + target + ", but received one from " + responder);
        }
    }
}

package io.quorate.server.metadata;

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
 * Ratis's Netty transport, except that it follows controllers to new addresses, and knows who they are by certificates.
 *
 * <p>Ratis keeps the address that a controller joined with. So the leader says where it is, and so does a controller
 * that asks for votes, as one does that is not found by the leader. Whoever answers must be the one who was asked: an
 * address may be another controller's by now, whose acknowledgement would count twice.
 */
final class GroupTransport extends RaftServerRpcWithProxy<NettyRpcProxy, PeerProxyMap<NettyRpcProxy>> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupTransport.class);
    private static final String HTTP = "quorate.http";
    private static final String HOST = "quorate.host";
    private static final String PORT = "quorate.port";
    private static final String WHEREABOUTS = "quorate.whereabouts";
    private static final String TLS = "quorate.tls";
    private static final String GUARD = "quorate.guard";

    private final RaftServer server;
    private final GroupListener listener;
    private final Whereabouts whereabouts;
    private final GroupCalls calls;
    private final VoteGuard guard;

    /** What this controller, as a leader, knows of each follower. */
    private final Map<RaftPeerId, FollowerInfo> followers;

    /** Why a controller does not answer, for those that do not. */
    private final Map<RaftPeerId, String> away = new ConcurrentHashMap<>();

    private GroupTransport(
            RaftServer server,
            Whereabouts whereabouts,
            GroupTls tls,
            VoteGuard guard,
            Map<RaftPeerId, FollowerInfo> followers,
            GroupCalls calls) {
        super(server::getId, id -> new PeerProxyMap<>(id.toString(), calls::open));
        RaftProperties properties = server.getProperties();
        InetSocketAddress address =
                new InetSocketAddress(NettyConfigKeys.Server.host(properties), NettyConfigKeys.Server.port(properties));
        this.listener = new GroupListener(server, tls, guard, address, this::hear);
        this.guard = guard;
        this.followers = followers;
        this.whereabouts = whereabouts;
        this.calls = calls;
        this.server = server;
    }

    /** The type that Ratis instantiates by its name. */
    static final class Type implements RpcType {
        @Override
        public String name() {
            return Type.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new Factory(
                    this,
                    parameters.getNonNull(WHEREABOUTS, Whereabouts.class),
                    parameters.getNonNull(TLS, GroupTls.class),
                    parameters.getNonNull(GUARD, VoteGuard.class),
                    new ConcurrentHashMap<>());
        }
    }

    private record Factory(
            RpcType type,
            Whereabouts whereabouts,
            GroupTls tls,
            VoteGuard guard,
            Map<RaftPeerId, FollowerInfo> followers)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
            followers.put(follower.getId(), follower);
            return ServerFactory.super.newLogAppender(division, state, follower);
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new GroupTransport(
                    server,
                    whereabouts,
                    tls,
                    guard,
                    followers,
                    new GroupCalls(server.getProperties(), whereabouts, tls));
        }
    }

    /** What a server with this transport is made with. */
    static Parameters parameters(Whereabouts whereabouts, GroupTls tls, VoteGuard guard) {
        Parameters parameters = new Parameters();
        parameters.put(GUARD, guard, VoteGuard.class);
        parameters.put(TLS, tls, GroupTls.class);
        parameters.put(WHEREABOUTS, whereabouts, Whereabouts.class);
        return parameters;
    }

    private void hear(RaftRpcRequestProto head) {
        RaftPeerId id = RaftPeerId.valueOf(head.getRequestorId());
        Map<String, String> said = head.getSpanContext().getContextMap();
        if (said.containsKey(HOST)) {
            ControllerPeer peer = new ControllerPeer(
                    id.toString(),
                    said.getOrDefault(HTTP, ""),
                    said.getOrDefault(HOST, ""),
                    Integer.parseInt(said.getOrDefault(PORT, "")));
            if (whereabouts.heard(peer)) {
                LOG.info("Controller {} is at {} now", peer.id(), peer.address());
                getProxies().resetProxy(id);
            }
        }
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(peer -> whereabouts.logged(ControllerPeer.of(peer)));
        super.addRaftPeers(peers);
    }

    private RaftRpcRequestProto withAddress(RaftRpcRequestProto head) {
        return head.toBuilder().setSpanContext(whereThisIs()).build();
    }

    private SpanContextProto whereThisIs() {
        ControllerPeer self = whereabouts.self();
        return SpanContextProto.newBuilder()
                .putContext(HTTP, self.http())
                .putContext(HOST, self.host())
                .putContext(PORT, Integer.toString(self.port()))
                .build();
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
        calls.close();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto head = withAddress(request.getServerRequest());
        try {
            RaftNettyServerReplyProto answer = ask(
                    head,
                    message -> message.setRequestVoteRequest(request.toBuilder().setServerRequest(head)),
                    reply -> reply.getRequestVoteReply().getServerReply());
            return guard.counted(request, answer.getRequestVoteReply());
        } catch (IOException | RuntimeException failed) {
            guard.unanswered(request);
            throw failed;
        }
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        RaftRpcRequestProto head = withAddress(request.getServerRequest());
        AppendEntriesReplyProto answer = ask(
                        head,
                        message -> message.setAppendEntriesRequest(
                                request.toBuilder().setServerRequest(head)),
                        reply -> reply.getAppendEntriesReply().getServerReply())
                .getAppendEntriesReply();
        FollowerInfo follower = followers.get(RaftPeerId.valueOf(head.getReplyId()));
        if (answer.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY
                && answer.getNextIndex() == RaftLog.LEAST_VALID_LOG_INDEX
                && follower != null
                && follower.getMatchIndex() != RaftLog.INVALID_LOG_INDEX) {
            // It has lost its folder. Ratis would keep counting the lost entries, and resend none while the log is
            // idle.
            // This is the only call that lowers the match index.
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        }
        return answer;
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return ask(
                        request.getServerRequest(),
                        message -> message.setInstallSnapshotRequest(request),
                        reply -> reply.getInstallSnapshotReply().getServerReply())
                .getInstallSnapshotReply();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return ask(
                        request.getServerRequest(),
                        message -> message.setStartLeaderElectionRequest(request),
                        reply -> reply.getStartLeaderElectionReply().getServerReply())
                .getStartLeaderElectionReply();
    }

    private RaftNettyServerReplyProto ask(
            RaftRpcRequestProto head,
            UnaryOperator<RaftNettyServerRequestProto.Builder> content,
            Function<RaftNettyServerReplyProto, RaftRpcReplyProto> headOfReply)
            throws IOException {
        RaftPeerId asked = RaftPeerId.valueOf(head.getReplyId());
        try {
            if (calls.isOutdated(asked)) {
                getProxies().resetProxy(asked);
            }
            RaftNettyServerRequestProto message =
                    content.apply(RaftNettyServerRequestProto.newBuilder()).build();
            RaftNettyServerReplyProto reply = getProxies().getProxy(asked).send(head, message);
            expect(asked, headOfReply.apply(reply));
            if (away.remove(asked) != null) {
                LOG.info("Controller {} answers again", asked);
            }
            return reply;
        } catch (IOException | RuntimeException failed) {
            if (Era.isRefusal(failed)) {
                RaftServer.Division own = server.getDivision(ProtoUtils.toRaftGroupId(head.getRaftGroupId()));
                own.getStateMachine().event().notifyServerShutdown(RoleInfoProto.getDefaultInstance(), false);
            }
            // A handshake that failed is the cause of an exception that says what to do.
            boolean refused = failed instanceof ConnectException && failed.getCause() instanceof SSLException;
            sayAway(asked, refused ? " (" + failed.getMessage() + ")" : "");
            getProxies().handleException(asked, failed, false);
            throw failed;
        }
    }

    private void sayAway(RaftPeerId asked, String reason) {
        String before = away.get(asked);
        if (before == null || !(reason.isEmpty() || reason.equals(before))) {
            away.put(asked, reason);
            LOG.info(
                    "Controller {} does not answer at {}{}; it is asked again until it does",
                    asked,
                    whereabouts.of(asked.toString()).address(),
                    reason);
        }
    }

    /** Refuses the answer of another controller; the exception makes the transport look the address up again. */
    static void expect(RaftPeerId asked, RaftRpcReplyProto reply) throws ConnectException {
        RaftPeerId answered = RaftPeerId.valueOf(reply.getReplyId());
        if (!answered.equals(asked)) {
            throw new ConnectException("Controller " + answered + " answers where " + asked + " was expected");
        }
    }
}

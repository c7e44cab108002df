package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.platform.net.LocalSockets;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyExceptionReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.netty.bootstrap.ServerBootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFactory;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPipeline;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.InternetProtocolFamily;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.TooLongFrameException;
import org.apache.ratis.thirdparty.io.netty.handler.codec.protobuf.ProtobufDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.protobuf.ProtobufEncoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.protobuf.ProtobufVarint32FrameDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.protobuf.ProtobufVarint32LengthFieldPrepender;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of the Raft port.
 *
 * <p>It speaks the protocol of Ratis's Netty transport but accepts only server-to-server RPCs. The stock transport
 * would also accept unauthenticated client requests, such as membership changes.
 */
final class GroupListener {
    private static final Logger LOG = LoggerFactory.getLogger(GroupListener.class);

    /** The first byte of a TLS connection: the content type of a handshake record. */
    private static final int TLS_HANDSHAKE = 0x16;

    private static final int TLS_VERSION = 0x03;

    /** Connections that send nothing for this long are closed. */
    private static final long FIRST_BYTES_TIMEOUT_MILLIS = 10_000;

    private final RaftServer server;
    private final GroupTls tls;
    private final VoteGuard guard;
    private final Consumer<RaftRpcRequestProto> onRequest;
    private final InetSocketAddress address;
    private final EventLoopGroup acceptorGroup = new NioEventLoopGroup(1);

    /** Requests are handled on their connection's event loop, and block it on disk I/O. */
    private final EventLoopGroup handlerGroup = new NioEventLoopGroup(MetadataLogLimits.MAX_CONTROLLERS);

    private Optional<Channel> channel = Optional.empty();

    /** @param onRequest called for each accepted request */
    GroupListener(
            RaftServer server,
            GroupTls tls,
            VoteGuard guard,
            InetSocketAddress address,
            Consumer<RaftRpcRequestProto> onRequest) {
        this.server = server;
        this.tls = tls;
        this.guard = guard;
        this.address = address;
        this.onRequest = onRequest;
    }

    InetSocketAddress address() {
        return channel.map(bound -> (InetSocketAddress) bound.localAddress()).orElse(address);
    }

    void start() throws IOException {
        if (LocalSockets.PROCESS.isEnabled()) {
            // The only member of a group gets no calls.
            return;
        }
        try {
            channel = Optional.of(new ServerBootstrap()
                    .group(acceptorGroup, handlerGroup)
                    .channelFactory((ChannelFactory<ServerChannel>) this::newSocket)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel opened) {
                            // A socket of the JDK for :: cannot exclude IPv4.
                            if (isIpv4((InetSocketAddress) opened.localAddress()) == isIpv4(address)) {
                                opened.pipeline().addLast(new TlsDetector());
                            } else {
                                var _ = opened.close();
                            }
                        }
                    })
                    .bind(address)
                    .syncUninterruptibly()
                    .channel());
        } catch (Exception e) {
            throw new IOException("Cannot listen on " + address, e);
        }
    }

    private ServerChannel newSocket() {
        return isIpv4(address)
                ? new NioServerSocketChannel(SelectorProvider.provider(), InternetProtocolFamily.IPv4)
                : new NioServerSocketChannel();
    }

    private static boolean isIpv4(InetSocketAddress socket) {
        return socket.getAddress() instanceof Inet4Address;
    }

    void close() {
        if (channel.isPresent()) {
            var _ = channel.get().close().syncUninterruptibly();
        }
        for (EventLoopGroup group : List.of(acceptorGroup, handlerGroup)) {
            var ended = group.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS);
            ended.awaitUninterruptibly(1, TimeUnit.SECONDS);
        }
    }

    /** Detects whether a connection starts with a TLS handshake. */
    private final class TlsDetector extends ByteToMessageDecoder {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            var _ = context.executor()
                    .schedule(
                            () -> {
                                if (!context.isRemoved()) {
                                    var _ = context.close();
                                }
                            },
                            FIRST_BYTES_TIMEOUT_MILLIS,
                            TimeUnit.MILLISECONDS);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < 2) {
                return;
            }
            // As plaintext, this prefix would announce a 22-byte message, which is shorter than any valid one.
            boolean startsWithTls =
                    in.getByte(in.readerIndex()) == TLS_HANDSHAKE && in.getByte(in.readerIndex() + 1) == TLS_VERSION;
            Optional<SSLEngine> engine = startsWithTls ? tls.serverEngine() : Optional.empty();
            if (startsWithTls
                    ? engine.isEmpty()
                    : !tls.acceptsPlaintext(
                            context.channel().remoteAddress(), context.channel().localAddress())) {
                in.skipBytes(in.readableBytes());
                var _ = context.close();
                return;
            }
            ChannelPipeline pipeline = context.pipeline();
            engine.ifPresent(with -> pipeline.addLast(new SslHandler(with)));
            pipeline.addLast(new BoundedFrameDecoder())
                    .addLast(new ProtobufDecoder(RaftNettyServerRequestProto.getDefaultInstance()))
                    .addLast(new ProtobufVarint32LengthFieldPrepender())
                    .addLast(new ProtobufEncoder())
                    .addLast(new RequestHandler());
            pipeline.remove(this);
        }
    }

    /** Limits the buffered bytes to the maximum message size. */
    private static final class BoundedFrameDecoder extends ProtobufVarint32FrameDecoder {
        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            super.decode(context, in, out);
            if (out.isEmpty() && in.readableBytes() > MetadataLogLimits.MAX_MESSAGE_BYTES) {
                throw new TooLongFrameException("Message exceeds " + MetadataLogLimits.MAX_MESSAGE_BYTES + " bytes");
            }
        }
    }

    private final class RequestHandler extends SimpleChannelInboundHandler<RaftNettyServerRequestProto> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, RaftNettyServerRequestProto request)
                throws IOException {
            RaftRpcRequestProto header = header(request);
            authenticate(
                    context.pipeline().get(SslHandler.class),
                    header.getRequestorId().toStringUtf8());
            var _ = context.writeAndFlush(handle(request, header));
        }

        private void authenticate(@Nullable SslHandler handler, String controller) throws IOException {
            if (handler == null
                    ? !tls.allowsPlaintext()
                    : !tls.authenticates(handler.engine().getSession(), controller)) {
                throw new SSLPeerUnverifiedException(
                        "the peer claims to be controller " + controller + " but did not present its certificate");
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            tls.rejected(context.channel().remoteAddress(), failure);
            LOG.debug("Closing the connection from {}", context.channel().remoteAddress(), failure);
            var _ = context.close();
        }
    }

    private static RaftRpcRequestProto header(RaftNettyServerRequestProto request) {
        return switch (request.getRaftNettyServerRequestCase()) {
            case REQUESTVOTEREQUEST -> request.getRequestVoteRequest().getServerRequest();
            case APPENDENTRIESREQUEST -> request.getAppendEntriesRequest().getServerRequest();
            case INSTALLSNAPSHOTREQUEST -> request.getInstallSnapshotRequest().getServerRequest();
            case STARTLEADERELECTIONREQUEST ->
                request.getStartLeaderElectionRequest().getServerRequest();
            default ->
                throw new IllegalArgumentException(
                        "Not a server-to-server request: " + request.getRaftNettyServerRequestCase());
        };
    }

    private static long epoch(RaftNettyServerRequestProto request) {
        return switch (request.getRaftNettyServerRequestCase()) {
            case REQUESTVOTEREQUEST -> request.getRequestVoteRequest().getCandidateTerm();
            case APPENDENTRIESREQUEST -> request.getAppendEntriesRequest().getLeaderTerm();
            case INSTALLSNAPSHOTREQUEST -> request.getInstallSnapshotRequest().getLeaderTerm();
            default ->
                request.getStartLeaderElectionRequest().getLeaderLastEntry().getTerm();
        };
    }

    /**
     * Ratis lets a controller that has restarted while it was being added vote only after a leader has contacted it. The
     * first controller may already need that vote. It was the only possible leader, so an empty append in its name is
     * harmless.
     */
    private void startIfSecondVoter(RaftServer.Division own, RaftRpcRequestProto candidate) throws IOException {
        RaftConfiguration members = own.getRaftConf();
        if (own.getInfo().getLifeCycleState() == LifeCycle.State.STARTING
                && members.getCurrentPeers().size() == 2
                && members.getPreviousPeers().size() == 1
                && members.getPeer(own.getId()) != null
                && members.getPeer(RaftPeerId.valueOf(candidate.getRequestorId())) != null) {
            server.appendEntries(AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(candidate)
                    .setLeaderTerm(own.getInfo().getCurrentTerm())
                    .build());
        }
    }

    private RaftNettyServerReplyProto handle(RaftNettyServerRequestProto request, RaftRpcRequestProto header) {
        RaftNettyServerReplyProto.Builder reply = RaftNettyServerReplyProto.newBuilder();
        try {
            RaftServer.Division own = server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
            Era.check(epoch(request), own.getInfo().getCurrentTerm());
            onRequest.accept(header);
            if (request.hasRequestVoteRequest()) {
                guard.beforeVoting(request.getRequestVoteRequest());
                startIfSecondVoter(own, header);
            } else {
                guard.beforeFollowing(header.getRequestorId().toStringUtf8(), epoch(request));
            }
            switch (request.getRaftNettyServerRequestCase()) {
                case REQUESTVOTEREQUEST ->
                    reply.setRequestVoteReply(server.requestVote(request.getRequestVoteRequest()));
                case APPENDENTRIESREQUEST -> {
                    reply.setAppendEntriesReply(server.appendEntries(request.getAppendEntriesRequest()));
                    guard.appended(request.getAppendEntriesRequest(), reply.getAppendEntriesReply());
                }
                case INSTALLSNAPSHOTREQUEST ->
                    reply.setInstallSnapshotReply(server.installSnapshot(request.getInstallSnapshotRequest()));
                default ->
                    reply.setStartLeaderElectionReply(
                            server.startLeaderElection(request.getStartLeaderElectionRequest()));
            }
        } catch (IOException failed) {
            reply.setExceptionReply(RaftNettyExceptionReplyProto.newBuilder()
                    .setRpcReply(RaftRpcReplyProto.newBuilder()
                            .setRequestorId(header.getRequestorId())
                            .setReplyId(header.getReplyId())
                            .setCallId(header.getCallId())
                            .setSuccess(false))
                    .setException(ProtoUtils.writeObject2ByteString(failed)));
        }
        return reply.build();
    }
}

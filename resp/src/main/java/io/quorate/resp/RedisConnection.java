package io.quorate.resp;

import io.netty.buffer.ByteBuf;
import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.port.Gate;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.platform.net.HalfClose;
import io.quorate.platform.net.Origin;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.command.PubSubCommands;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.Redelivery;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.protocol.CommandDecoder;
import io.quorate.resp.protocol.CommandDecoder.Decoded;
import io.quorate.resp.pubsub.Subscriber;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client socket: decodes commands, and passes their replies to a {@link SocketWriter}. For backpressure, reading is
 * paused while the client does not read its replies or sends faster than it is served, and while {@link ClientMemory} is
 * short. Confined to the event loop.
 */
final class RedisConnection
        implements ClientMemory.Holder, SocketWriter.Listener, Subscriber.Output, HalfClose.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(RedisConnection.class);

    /** A paused connection reads this far ahead, so that it usually notices when the client closes it. */
    private static final int READ_AHEAD_BYTES = 1 << 10;

    private static final int MAX_UNAUTHENTICATED_BYTES = 16 << 10;

    private static final long START_POLL_MILLIS = 5;

    /** Ends a blocked command, and is not sent: clients reconnect when a connection closes, but may give up on an error. */
    static final Reply CLOSING = new Reply.ErrorReply("UNBLOCKED the connection is closing");

    /** The most that one read from a socket returns. */
    static final int INPUT_BYTES = 64 << 10;

    /**
     * What the connections of a worker share.
     *
     * @param input holds what a socket has just returned, while it is decoded
     */
    record Shared(
            WorkerService service,
            RedisLimits limits,
            Context context,
            ClientMemory.Timer timer,
            ClientRegistry clients,
            CommandPermits permits,
            Redelivery redelivery,
            Pipeline.Shared pipelines,
            ByteBuffer input) {}

    private final Shared shared;
    private final NetSocketInternal socket;
    private final ClientMemory.Account memory;
    private final CommandDecoder decoder;
    private final ClientState client;
    private final Pipeline pipeline;
    private final CommandDispatcher dispatcher;
    private final Deliveries deliveries;
    private final SocketWriter out;
    private final HalfClose halfClose;
    private final LastReplies lastReplies;
    private final Consumer<RedisConnection> whenClosed;
    private final CommandPermits.Holder permits;
    private boolean paused;
    private boolean open = true;

    /** The connection stays open after its socket has closed, until its commands have run or are abandoned. */
    private boolean isConnected = true;

    private boolean closesWhenWritten;

    private boolean isProcessing;

    /** Whether complete commands may be waiting in the decoder. */
    private boolean hasBacklog;

    private boolean awaitsStart;

    private boolean isReading = true;

    /** Whether input has been read or decoded since the connection was last allowed to hold more memory. */
    private boolean needsMemory;

    private long stalledSinceNanos = System.nanoTime();

    /** The time of the last output, or of the input that the oldest pending command came with. */
    private long waitingSinceNanos = stalledSinceNanos;

    /** @param ofPort the settings of the port that has accepted the socket */
    RedisConnection(Shared shared, RedisSettings ofPort, NetSocket socket, Consumer<RedisConnection> whenClosed) {
        this.shared = shared;
        this.whenClosed = whenClosed;
        this.permits = shared.permits().new Holder(this::processInput);
        this.socket = (NetSocketInternal) socket;
        this.memory = ofPort.memory().open(this);
        this.decoder = new CommandDecoder(shared.limits().frameBytes());
        this.client = new ClientState(
                shared.clients().next(),
                name(socket.remoteAddress(), ofPort),
                name(socket.localAddress(), ofPort),
                shared.clients(),
                caller -> new GatewayClient(
                        shared.service(), ofPort, caller, shared.timer(), () -> isConnected, this::fail),
                memory,
                this);
        this.pipeline = new Pipeline(
                shared.limits(),
                client,
                shared.pipelines(),
                this::hasRoomForReplies,
                (reply, version, bytes) -> writeReply(reply, version, bytes, 1));
        this.deliveries = new Deliveries(shared.redelivery());
        this.dispatcher = new CommandDispatcher(client, pipeline, deliveries, this::processLater);
        this.out = new SocketWriter(this.socket, shared.context(), deliveries, this);
        this.halfClose = new HalfClose(RedisPorts.channelOf(socket), this);
        this.lastReplies = new LastReplies(socket, halfClose, client, pipeline, out, deliveries);
        shared.clients().add(client);
        this.socket.messageHandler(this::received);
        socket.exceptionHandler(this::socketFailed);
        socket.closeHandler(_ -> {
            isConnected = false;
            client.gateway.disconnect.closed(stalledSinceNanos);
            if (client.gateway.disconnect.hasWrittenAfterInput()) {
                deliveries.abandon();
            }
            out.closed();
            processInput();
        });
        awaitStart();
    }

    /** As in Redis, both ends of a Unix domain socket have its path and port 0. */
    private static String name(@Nullable SocketAddress address, RedisSettings ofPort) {
        return address != null && address.isInetSocket()
                ? address.toString()
                : ofPort.server()
                                .listeners()
                                .socket()
                                .map(Path::toAbsolutePath)
                                .map(Path::toString)
                                .orElse("") + ":0";
    }

    /** The node limits the time for which it is starting. */
    private void awaitStart() {
        awaitsStart = open && client.settings.access().gate().state() == Gate.State.STARTING;
        if (awaitsStart) {
            shared.timer().after(START_POLL_MILLIS, () -> {
                awaitStart();
                processInput();
            });
        }
    }

    /** A client that leaves in the middle of a pipeline may discard the replies that it has read. */
    private void socketFailed(Throwable failure) {
        LOG.debug("A Redis connection failed", failure);
        boolean isReset = String.valueOf(failure.getMessage()).contains("Connection reset");
        if (isReset && pipeline.isEmpty() && out.isIdle()) {
            deliveries.reset(client.library);
        }
        deliveries.abandon();
    }

    private void received(Object message) {
        ByteBuf chunk = (ByteBuf) message;
        try {
            read(chunk);
        } finally {
            chunk.release();
        }
    }

    private void read(ByteBuf chunk) {
        if (!open || closesWhenWritten) {
            return;
        }
        deliveries.confirm();
        int length = chunk.readableBytes();
        shared.clients().stats().inputBytes += length;
        byte[] input = length <= INPUT_BYTES ? shared.input().array() : new byte[length];
        chunk.readBytes(input, 0, length);
        decoder.add(input, length);
        needsMemory = true;
        boolean wasIdle = pipeline.isEmpty();
        try {
            processInput();
        } finally {
            decoder.detach();
            progressed();
            waitingSinceNanos = wasIdle ? stalledSinceNanos : waitingSinceNanos;
        }
    }

    @Override
    public boolean isIdle() {
        return pipeline.isEmpty() && out.isIdle() && !hasBacklog;
    }

    @Override
    public void inputClosed() {
        lastReplies.inputClosed(isIdle(), waitingSinceNanos, stalledSinceNanos);
        processInput();
    }

    private void progressed() {
        stalledSinceNanos = System.nanoTime();
    }

    @Override
    public long heldBytes() {
        return decoder.bufferedBytes()
                + client.transactionBytes()
                + client.listingBytes
                + pipeline.bytes()
                + out.bytes();
    }

    @Override
    public boolean awaitsLargeRequest() {
        return pipeline.bytes() > shared.limits().waitingBytes() && !out.isWriting() && !client.blocking.isBlocked();
    }

    /** Many clients send a whole pipeline before they read a reply, so replies may pile up while there is memory. */
    private boolean hasRoomForReplies() {
        long bytes = out.bytes();
        return bytes < shared.limits().replyBytes() || memory.fits(bytes);
    }

    @Override
    public void resume() {
        processInput();
    }

    private void processLater() {
        shared.context().runOnContext(_ -> processInput());
    }

    /** Decodes and dispatches buffered commands while there is capacity. */
    private void processInput() {
        if (isProcessing) {
            return;
        }
        isProcessing = true;
        try {
            boolean more = decoder.hasPartialCommand();
            long nanos = System.nanoTime();
            while (more
                    && open
                    && !closesWhenWritten
                    && !awaitsStart
                    && (pipeline.hasCapacity() || isRepetitionNext())
                    && permits.mayDispatch(pipeline.size())) {
                more = step() && decoder.hasPartialCommand();
                nanos = shared.permits().charge(nanos, System.nanoTime());
            }
            if (!more) {
                permits.stopWaiting();
            }
            hasBacklog = more || decoder.isJoining();
            closesWhenWritten |= halfClose.isDrained() && !hasBacklog;
            pipeline.advance();
            shared.permits().charge(nanos, System.nanoTime());
        } catch (RuntimeException failure) {
            fail(failure);
        } finally {
            isProcessing = false;
        }
        applyBackpressure();
    }

    private boolean isRepetitionNext() {
        return pipeline.isWithinLimits()
                && dispatcher.repeatable().filter(decoder::isNext).isPresent();
    }

    /** Holds one permit for each pending command, except a blocked one. */
    private void updatePermits() {
        permits.hold(open && !client.blocking.isBlocked() ? pipeline.size() : 0);
    }

    private boolean step() {
        needsMemory = true;
        if (client.lastCommand.isEmpty() && client.settings.access().authenticates()) {
            client.settings
                    .user()
                    .apply(socket.channelHandlerContext().pipeline())
                    .ifPresent(client::authenticateByCertificate);
        }
        decoder.limit(client.permissions().allowsAnything() ? shared.limits().frameBytes() : MAX_UNAUTHENTICATED_BYTES);
        int buffered = decoder.bufferedBytes();
        return switch (decoder.next()) {
            case Decoded.Complete(Arguments command, int bytes) -> {
                memory.announce(0);
                if (PubSubCommands.changesSubscriptions(command.at(0))) {
                    int rest = decoder.bufferedBytes();
                    boolean isFollowed = PubSubCommands.changesSubscriptions(decoder.nextName());
                    client.subscriber.received(buffered - rest, isFollowed ? rest : 0);
                }
                dispatcher.dispatch(command, bytes);
                updatePermits();
                closesWhenWritten = dispatcher.isEnded();
                yield true;
            }
            case Decoded.Skipped _ -> {
                dispatcher.rejectOversized();
                yield true;
            }
            case Decoded.Pieces(List<Bytes> pieces) -> {
                join(pieces);
                yield false;
            }
            case Decoded.NeedsMore _ -> {
                if (!decoder.isJoining()
                        && decoder.announcedBytes() > client.settings.memory().maxRequestBytes()) {
                    decoder.skip();
                }
                memory.announce(decoder.announcedBytes());
                yield false;
            }
            case Decoded.Malformed(String reason) -> {
                pipeline.addReply(null, new Reply.ErrorReply("ERR " + reason));
                closesWhenWritten = true;
                yield false;
            }
        };
    }

    private void join(List<Bytes> pieces) {
        shared.context().executeBlocking(() -> BytePacker.join(pieces)).onComplete(joined -> {
            if (joined.succeeded()) {
                decoder.joined(joined.result());
                processInput();
            } else {
                fail(new IllegalStateException(joined.cause()));
                closed();
            }
        });
    }

    private void applyBackpressure() {
        updatePermits();
        memory.update();
        // With pending commands it does not queue for memory: their replies will free some.
        needsMemory = needsMemory && !(pipeline.isEmpty() ? memory.acquire(0) : memory.fits(0));
        // A blocked connection keeps reading, or it would not notice that the client has closed it.
        boolean full = needsMemory
                || awaitsStart
                || decoder.isJoining()
                || memory.awaitsReserve()
                || (client.blocking.isBlocked()
                        ? decoder.bufferedBytes() >= shared.limits().waitingBytes()
                        : permits.isWaiting() || !pipeline.hasCapacity());
        if (paused && !full) {
            progressed();
        }
        paused = full;
        boolean reads = !paused || (!needsMemory && decoder.bufferedBytes() < READ_AHEAD_BYTES);
        if (reads != isReading && isConnected) {
            isReading = reads;
            // Pausing the Vert.x socket would buffer many more chunks, which nothing counts.
            socket.channelHandlerContext().channel().config().setAutoRead(reads);
        }
        closeIfDone();
    }

    private void writeReply(Reply reply, int version, long memoryBytes, int receivers) {
        if (!open) {
            return;
        }
        if (!isConnected || lastReplies.isCutShort()) {
            processLater();
            return;
        }
        if (reply.equals(CLOSING) || version == Pipeline.SILENT) {
            if (reply.equals(CLOSING)) {
                lastReplies.replyOmitted();
            }
            deliveries.discarded(reply);
            // No write follows, whose completion would resume the input or close the socket.
            processLater();
            return;
        }
        updatePermits();
        out.add(reply, version, memoryBytes, receivers, pipeline.heldBytes());
        memory.update();
    }

    /** Writes a pub/sub message between the replies. */
    @Override
    public void push(Reply reply, int receivers) {
        // Further messages would keep a closing connection open.
        if (!closesWhenWritten || !pipeline.isEmpty()) {
            writeReply(reply, client.protocol, Reply.memoryBytes(reply), receivers);
        }
    }

    @Override
    public CompletableFuture<?> writeRaw(Bytes bytes) {
        return socket.write(Buffer.buffer(bytes.toArray())).toCompletionStage().toCompletableFuture();
    }

    @Override
    public long unsentBytes() {
        return out.bytesWithoutFirstLarge();
    }

    @Override
    public long unparsedBytes() {
        return decoder.bufferedBytes();
    }

    @Override
    public long pendingBytes() {
        return pipeline.bytes();
    }

    @Override
    public void hold(boolean held) {
        out.hold(held);
    }

    @Override
    public void writing(int bytes) {
        shared.clients().stats().outputBytes += bytes;
        progressed();
        waitingSinceNanos = stalledSinceNanos;
    }

    @Override
    public void written() {
        client.gateway.disconnect.written();
        pipeline.advance();
        processInput();
    }

    private void closeIfDone() {
        if (!isConnected
                && ((pipeline.isEmpty() && !awaitsStart && !permits.isWaiting() && !decoder.isJoining())
                        || client.blocking.isBlocked()
                        || client.gateway.disconnect.isAbandoned())) {
            closed();
        }
        if (isConnected) {
            lastReplies.closeIfAbandoned(isIdle(), stalledSinceNanos);
        }
        if (closesWhenWritten || client.gateway.disconnect.isInputClosed()) {
            client.blocking.unblock(CLOSING);
        }
        if (open && closesWhenWritten && pipeline.isEmpty() && out.isIdle()) {
            lastReplies.close();
        } else if (isIdle()) {
            halfClose.resume();
        }
    }

    private void fail(RuntimeException failure) {
        LOG.error("A Redis command failed", failure);
        abort();
    }

    /** Closes the connection if the client has stalled while sending, reading, or holding memory that others need, or has been idle for too long. */
    void tick(long nowNanos) {
        deliveries.tick();
        closeIfRevoked();
        if (!isConnected || client.gateway.disconnect.isInputClosed()) {
            processInput();
        }
        if (needsMemory) {
            applyBackpressure();
        }
        if (client.blocking.isBlocked() && !out.isWriting()) {
            stalledSinceNanos = nowNanos;
        }
        boolean holdsMemory =
                pipeline.isEmpty() && client.transaction().isPresent() && (!memory.fits(0) || memory.hasReserve());
        boolean waitsForClient = out.isWriting() || (!paused && (decoder.hasPartialCommand() || holdsMemory));
        if (waitsForClient
                && nowNanos - stalledSinceNanos
                        > TimeUnit.MILLISECONDS.toNanos(shared.limits().stalledMillis())) {
            abort();
        } else if (isIdleFor(client.settings.parameters().idleSeconds(), nowNanos)) {
            // An orderly close, so that an element that the client has popped is not put back.
            finish();
        }
    }

    private boolean isIdleFor(int seconds, long nowNanos) {
        return seconds > 0
                && nowNanos - stalledSinceNanos > TimeUnit.SECONDS.toNanos(seconds)
                && !paused
                && pipeline.isEmpty()
                && out.isIdle()
                && client.settings.mode() != ServerMode.SENTINEL
                && !client.subscriber.isSubscribed()
                && !client.shared().monitors().contains(client.subscriber);
    }

    void closeIfRevoked() {
        if (!closesWhenWritten && (client.checkRevoked() || isRefusedByProtectedMode())) {
            finish();
        }
    }

    /** A starting node accepts connections before it knows whether its cluster has a password. */
    private boolean isRefusedByProtectedMode() {
        return client.settings.access().refusesOtherMachines()
                && socket.channelHandlerContext().channel().remoteAddress() instanceof InetSocketAddress remote
                && !Origin.isLoopback(remote);
    }

    /** Closes immediately, discarding unsent replies. */
    @Override
    public void abort() {
        deliveries.abandon();
        pipeline.queues.abandon();
        var _ = socket.channelHandlerContext().close();
        if (!isConnected) {
            processLater();
        }
    }

    /** Closes after the pending replies have been sent. */
    void finish() {
        closesWhenWritten = true;
        closeIfDone();
    }

    private void closed() {
        if (open) {
            open = false;
            pipeline.queues.abandon();
            deliveries.closed();
            memory.close();
            permits.stopWaiting();
            updatePermits();
            shared.clients().remove(client);
            client.blocking.disconnected();
            client.shared().subscriptions().closed(client.subscriber);
            whenClosed.accept(this);
        }
    }
}

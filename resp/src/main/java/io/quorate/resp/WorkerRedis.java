package io.quorate.resp;

import io.netty.channel.Channel;
import io.netty.handler.ssl.OptionalSslHandler;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.port.WorkerService;
import io.quorate.platform.net.DescriptorBudget;
import io.quorate.platform.net.Origin;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.command.AclCommands;
import io.quorate.resp.command.ClientCommands;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Redelivery;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.pubsub.Tracking;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's Redis server. It calls the service on the worker's event loop and expects callbacks on that loop.
 *
 * <p>{@link #start}, {@link #close} and {@link #connections} may be called from any thread.
 */
public final class WorkerRedis {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerRedis.class);
    private static final long TICK_MILLIS = 2_000;

    /** Client IDs stay exact as the numbers of JavaScript. */
    private static final long MAX_FIRST_ID = 1L << 52;

    /** How long a client that protected mode refuses has for its TLS handshake. */
    private static final long DENIED_MILLIS = 10_000;

    private final Vertx vertx;
    private final Context context;
    private final RedisSettings settings;
    private final RedisConnection.Shared shared;
    private final Set<RedisConnection> connections = new LinkedHashSet<>();
    private volatile int open;
    private final RedisPorts ports;
    private Optional<LoaderConnection> loader = Optional.empty();
    private long timer = -1;
    private boolean closing;
    private boolean isSweepScheduled;

    /**
     * @param context the worker's event loop
     * @param ofAllLoops the clients of the worker process by ID, which its loops share
     */
    public WorkerRedis(
            Vertx vertx,
            Context context,
            WorkerService service,
            RedisSettings settings,
            CommandMeter meter,
            ConcurrentMap<Long, ClientState> ofAllLoops,
            RedisLimits limits) {
        this.vertx = vertx;
        this.context = context;
        this.settings = settings;
        this.ports = new RedisPorts(vertx, context, settings, this::connected);
        this.shared = new RedisConnection.Shared(
                service,
                limits,
                context,
                this::schedule,
                new ClientRegistry(
                        System::nanoTime,
                        new SecureRandom().nextLong(MAX_FIRST_ID),
                        ofAllLoops,
                        step -> schedule(0, step)),
                new CommandPermits(limits.commands(), connections::size, step -> schedule(0, step), this::schedule),
                new Redelivery(service, settings, System::nanoTime),
                new Pipeline.Shared(this::schedule, meter),
                ByteBuffer.allocate(RedisConnection.INPUT_BYTES));
        shared.redelivery().whenActive(this::scheduleSweep);
        settings.discovery().offsets.serve(service::logEnds);
        ClientCommands.serve(settings.shared().peers(), shared.clients());
        AclCommands.serve(settings.shared());
    }

    /** Starts listening. Completes with the port, or 0 without one, or fails with a message for the operator. */
    public Future<Integer> start() {
        Promise<Integer> bound = Promise.promise();
        context.runOnContext(_ -> {
            settings.access().onRulesChanged(() -> List.copyOf(connections).forEach(RedisConnection::closeIfRevoked));
            sweep();
            discover();
            Future<Integer> port = ports.listen();
            List<Future<Integer>> all = new ArrayList<>(List.of(port));
            Map<ServerMode, Integer> others = discovery().settings.ports();
            others.forEach((mode, other) -> {
                if (mode != ServerMode.REPLICA) {
                    all.add(ports.listen(mode, other));
                }
            });
            // Each loop would get another free port.
            boolean isFirst = LoopId.of(settings.shared().peers().self).isFirst();
            if (isFirst) {
                Integer wanted = others.get(ServerMode.REPLICA);
                Future<Integer> replica =
                        wanted == null ? Future.succeededFuture(0) : ports.listen(ServerMode.REPLICA, wanted);
                all.add(replica.onSuccess(discovery()::replicaPort));
            }
            Future.all(all)
                    .compose(_ -> isFirst ? ports.listenOnSocket() : Future.succeededFuture())
                    .onSuccess(_ -> timer = vertx.setPeriodic(
                            AlignedTicks.untilNextMillis(System.nanoTime(), TICK_MILLIS), TICK_MILLIS, _ -> tick()))
                    .compose(_ -> port)
                    .onComplete(bound);
        });
        return bound.future();
    }

    private void schedule(long millis, Runnable step) {
        if (millis == 0) {
            context.runOnContext(_ -> step.run());
        } else {
            vertx.setTimer(millis, _ -> step.run());
        }
    }

    private void connected(RedisSettings ofPort, NetSocket socket) {
        Channel channel = RedisPorts.channelOf(socket);
        if (closing || !discovery().accepts(ofPort.mode())) {
            socket.close();
        } else if (connections.size() >= settings.maxClients() || !DescriptorBudget.PROCESS.tryAdmit(channel)) {
            reject(socket, "ERR max number of clients reached");
            DescriptorBudget.PROCESS.reject(channel);
        } else if (settings.access().refusesOtherMachines()
                && channel.remoteAddress() instanceof InetSocketAddress remote
                && !Origin.isLoopback(remote)) {
            reject(socket, "DENIED " + Origin.PROTECTED);
            long deadline = vertx.setTimer(DENIED_MILLIS, _ -> socket.close());
            socket.closeHandler(_ -> vertx.cancelTimer(deadline));
        } else {
            connections.add(new RedisConnection(shared, ofPort, socket, this::removed));
            open = connections.size();
        }
    }

    private void reject(NetSocket socket, String reason) {
        shared.clients().stats().rejectedConnections++;
        Buffer error = Buffer.buffer("-" + reason + "\r\n");
        socket.exceptionHandler(_ -> {});
        if (RedisPorts.channelOf(socket).pipeline().get(OptionalSslHandler.class) == null) {
            socket.end(error);
        } else {
            // Only the client's first bytes show whether the error must be encrypted.
            socket.handler(_ -> socket.handler(_ -> {}).end(error));
        }
    }

    private void removed(RedisConnection connection) {
        connections.remove(connection);
        open = connections.size();
    }

    private void scheduleSweep() {
        if (!isSweepScheduled) {
            isSweepScheduled = true;
            vertx.setTimer(Redelivery.POLL_MILLIS, _ -> sweep());
        }
    }

    private void sweep() {
        isSweepScheduled = false;
        if (!closing && shared.redelivery().isActive()) {
            scheduleSweep();
            shared.redelivery().poll();
        }
    }

    private void discover() {
        if (!closing && !discovery().settings.ports().isEmpty()) {
            vertx.setTimer(Discovery.TICK_MILLIS, _ -> discover());
            discovery().tick(new Announcer());
        }
    }

    private final class Announcer implements Discovery.Listener {
        @Override
        public void announce(String channel, String message) {
            LOG.debug("Sentinel event {} {}", channel, message);
            shared.clients().announce(channel, message);
        }

        @Override
        public void demoted() {
            LOG.warn(
                    "Worker {} is degraded or lacks the current map. It is closing its Redis connections, so that clients find their masters again.",
                    settings.shared().peers().self);
            List.copyOf(connections).forEach(RedisConnection::abort);
        }

        @Override
        public void cutOff(boolean isCutOff) {
            String worker = settings.shared().peers().self;
            if (isCutOff) {
                LOG.warn(
                        "Worker {} cannot reach most partitions. It is closing its Redis connections, so that clients use other workers.",
                        worker);
                List.copyOf(connections).forEach(RedisConnection::abort);
            } else {
                LOG.info("Worker {} accepts Redis connections again", worker);
            }
        }
    }

    /** Connects the node's own loader. Called on the event loop. */
    public LoaderConnection connectLoader(Caller caller) {
        LoaderConnection connection = new LoaderConnection(shared, settings, caller);
        loader = Optional.of(connection);
        return connection;
    }

    public Discovery discovery() {
        return settings.discovery();
    }

    /** Other threads may read only its counters. */
    public Redelivery redelivery() {
        return shared.redelivery();
    }

    private void tick() {
        long now = System.nanoTime();
        List.copyOf(connections).forEach(each -> each.tick(now));
        settings.shared().subscriptions().checkPermissions();
        if (shared.clients().stats().sample(TICK_MILLIS)) {
            shared.clients().usage.sample();
        }
    }

    public Tracking tracking() {
        return settings.shared().tracking();
    }

    /** The number of open connections. */
    public int connections() {
        return open;
    }

    /** The number of clients in a blocking command. Thread-safe. */
    public int blockedClients() {
        return shared.clients().blocked();
    }

    /** Stops accepting commands, and closes each connection once it has its replies. Called on the event loop. */
    public void stopClients() {
        closing = true;
        List.copyOf(connections).forEach(RedisConnection::finish);
    }

    /** Stops accepting commands, waits up to the grace period for those in flight, and closes. */
    public Future<Void> close(Duration grace) {
        Promise<Void> closed = Promise.promise();
        context.runOnContext(_ -> {
            loader.ifPresent(LoaderConnection::close);
            vertx.cancelTimer(timer);
            stopClients();
            if ((connections.isEmpty() && !shared.redelivery().isConfirming()) || grace.isZero()) {
                closeServer(closed);
            } else {
                vertx.setTimer(Math.max(1, grace.toMillis()), _ -> closeServer(closed));
            }
        });
        return closed.future();
    }

    private void closeServer(Promise<Void> closed) {
        List.copyOf(connections).forEach(RedisConnection::abort);
        ports.close().onComplete(closed);
    }
}

package io.quorate.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.lua.LuaEngine;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.DiscoverySettings;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.Listeners;
import io.quorate.resp.execution.Redelivery;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.ServerOptions;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.resp.protocol.InlineParser;
import io.quorate.resp.protocol.ReplyWriter;
import io.quorate.resp.pubsub.Subscriber;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A Redis connection without a socket, which captures the replies. */
final class FakeConnection implements Subscriber.Output, ClientMemory.Holder {
    static final ScriptEngine SCRIPTS = new LuaEngine();
    static final RedisSettings SETTINGS = settings(7_001, false, false, AccessService.OPEN);

    final FakeKeyspace cluster;
    final Deque<Runnable> timers = new ArrayDeque<>();
    final List<String> metered = new ArrayList<>();
    final List<RuntimeException> broken = new ArrayList<>();

    boolean isAborted;
    long lastMeteredNanos;
    private boolean isHeld;
    private boolean isOpen = true;
    private final ByteBuf out = Unpooled.buffer();
    final ClientState client;
    private final Pipeline pipeline;
    private final CommandDispatcher dispatcher;

    static RedisSettings settings(int port, boolean strictMultikey, boolean allowFlush, AccessService access) {
        return settings(port, strictMultikey, allowFlush, access, new FakePeers().add("w1", SCRIPTS));
    }

    static RedisSettings settings(
            int port, boolean strictMultikey, boolean allowFlush, AccessService access, SharedState shared) {
        return settings(port, strictMultikey, allowFlush, access, shared, new ClientMemory(1 << 28, (_, _) -> {}));
    }

    static RedisSettings settings(
            int port,
            boolean strictMultikey,
            boolean allowFlush,
            AccessService access,
            SharedState shared,
            ClientMemory memory) {
        var off = new DiscoverySettings(Map.of(), Map.of(), () -> Numbering.DEFAULT, true, "default");
        return settings(
                port,
                strictMultikey,
                allowFlush,
                access,
                shared,
                memory,
                new Discovery(off, () -> ClusterMap.EMPTY, shared.peers(), _ -> Discovery.Fitness.FIT),
                List.of());
    }

    static RedisSettings settings(
            int port,
            boolean strictMultikey,
            boolean allowFlush,
            AccessService access,
            SharedState shared,
            ClientMemory memory,
            Discovery discovery,
            List<Integer> redeliver) {
        return new RedisSettings(
                "127.0.0.1",
                port,
                2_000,
                30_000,
                1 << 20,
                strictMultikey,
                () -> RedisConfig.NONE.with(Optional.empty(), Optional.empty(), Optional.of(allowFlush)),
                60,
                redeliver,
                memory,
                _ -> {},
                access,
                _ -> Optional.empty(),
                shared,
                ServerMode.STANDALONE,
                discovery,
                new ServerOptions(
                        new Listeners(List.of(), true, OptionalInt.empty(), _ -> {}, Optional.empty(), 0),
                        Map.of(),
                        new FakeUsers(),
                        (_, _, callback) -> callback.accept(Optional.empty()),
                        Optional.empty(),
                        new SnapshotLink()));
    }

    FakeConnection(FakeKeyspace cluster) {
        this(cluster, SETTINGS, newRegistry());
    }

    FakeConnection(FakeKeyspace cluster, RedisSettings settings, ClientRegistry registry) {
        this.cluster = cluster;
        ClientMemory.Account memory = settings.memory().open(this);
        client = new ClientState(
                registry.next(),
                "127.0.0.1:50000",
                "127.0.0.1:7001",
                registry,
                caller -> new GatewayClient(
                        cluster, settings, caller, (_, step) -> timers.addLast(step), () -> isOpen, broken::add),
                memory,
                this);
        registry.add(client);
        pipeline = new Pipeline(
                RedisLimits.DEFAULT,
                client,
                new Pipeline.Shared((_, step) -> step.run(), (family, outcome, nanos) -> {
                    metered.add(family + " " + outcome);
                    lastMeteredNanos = nanos;
                }),
                () -> true,
                (reply, version, _) -> {
                    if (version != Pipeline.SILENT) {
                        ReplyWriter.write(reply, version, out);
                    }
                });
        dispatcher = new CommandDispatcher(
                client, pipeline, new Deliveries(new Redelivery(cluster, settings, System::nanoTime)), () -> {});
    }

    /** Sends a space-separated command and returns the {@link #replies}. */
    String call(String line) {
        send(line);
        return replies();
    }

    /** Sends commands in one packet, without reading replies. */
    void send(String... lines) {
        for (String line : lines) {
            List<Bytes> words = InlineParser.split(Bytes.utf8(line)).orElseThrow();
            dispatcher.dispatch(
                    new Arguments(words), words.stream().mapToInt(Bytes::length).sum());
        }
        pipeline.advance();
        if (!broken.isEmpty()) {
            throw new AssertionError("a command failed", broken.getFirst());
        }
    }

    /** Returns the lines written since the last call, joined by spaces. */
    String replies() {
        if (isHeld) {
            return "";
        }
        String written = out.toString(StandardCharsets.UTF_8);
        out.clear();
        return String.join(" ", Stream.of(written.split("\r\n", -1)).toList()).strip();
    }

    /** Closes the socket right after sending. */
    void close() {
        isOpen = false;
        client.gateway.disconnect.closed(System.nanoTime());
    }

    /** Fires timers until none is pending. */
    void runTimers() {
        while (!timers.isEmpty()) {
            timers.removeFirst().run();
        }
    }

    @Override
    public void push(Reply reply, int receivers) {
        ReplyWriter.write(reply, client.protocol, out);
    }

    @Override
    public long unsentBytes() {
        return out.readableBytes();
    }

    @Override
    public void hold(boolean held) {
        isHeld = held;
    }

    @Override
    public void abort() {
        isAborted = true;
    }

    @Override
    public long heldBytes() {
        return 0;
    }

    boolean isEnded() {
        return dispatcher.isEnded();
    }

    /** Returns the registry of a worker with one loop. */
    static ClientRegistry newRegistry() {
        return newRegistry(System::nanoTime);
    }

    static ClientRegistry newRegistry(LongSupplier clock) {
        return new ClientRegistry(clock, 0, new ConcurrentHashMap<>(), Runnable::run);
    }
}

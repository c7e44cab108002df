package io.quorate.server.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.quorate.core.port.AccessService;
import io.quorate.server.redis.command.ClientRegistry;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.PositionSource;
import io.quorate.server.redis.command.ScanPositions;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.execution.RedisSettings;
import io.quorate.server.redis.protocol.InlineParser;
import io.quorate.server.redis.protocol.ReplyWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A connection without a socket: commands in, what is written to the client out. */
final class FakeConnection {
    static final RedisSettings SETTINGS = new RedisSettings(
            "127.0.0.1",
            7_001,
            2_000,
            1 << 20,
            false,
            false,
            1 << 26,
            _ -> {},
            AccessService.OPEN,
            _ -> Optional.empty());

    final FakeKeyspace cluster;
    final Deque<Runnable> timers = new ArrayDeque<>();
    final List<String> metered = new ArrayList<>();
    final List<RuntimeException> broken = new ArrayList<>();
    /** Cursors that were asked for at other workers. */
    final List<String> fetchedCursors = new ArrayList<>();

    Optional<Bytes> positionElsewhere = Optional.empty();
    private final ByteBuf out = Unpooled.buffer();
    private final Pipeline pipeline;
    private final CommandDispatcher dispatcher;

    FakeConnection(FakeKeyspace cluster) {
        this(cluster, SETTINGS, new ClientRegistry());
    }

    FakeConnection(FakeKeyspace cluster, RedisSettings settings, ClientRegistry registry) {
        this.cluster = cluster;
        ScanPositions positions = new ScanPositions(System::nanoTime, (address, cursor, whenAnswered) -> {
            fetchedCursors.add(address);
            whenAnswered.accept(new PositionSource.Result.Known(positionElsewhere));
        });
        ClientState client =
                new ClientState(registry.next(), "127.0.0.1:50000", "127.0.0.1:7001", registry, settings, positions);
        registry.add(client);
        pipeline = new Pipeline(
                RedisLimits.DEFAULT,
                () -> true,
                answered -> ReplyWriter.write(answered.reply(), answered.version(), out));
        Cluster access = new Cluster(cluster, settings, client::caller, (_, step) -> timers.addLast(step), broken::add);
        dispatcher = new CommandDispatcher(
                access, client, pipeline, (family, outcome, _) -> metered.add(family + " " + outcome));
    }

    /** Sends a command, its words with spaces between them, and answers what has been written since, in short. */
    String call(String line) {
        send(line);
        return replies();
    }

    /** Sends a command without looking at answers. */
    void send(String line) {
        List<Bytes> words = InlineParser.split(Bytes.utf8(line)).orElseThrow();
        dispatcher.dispatch(words, words.stream().mapToInt(Bytes::length).sum());
        if (!broken.isEmpty()) {
            throw new AssertionError("a command failed", broken.getFirst());
        }
    }

    /** What has been written since the last time: lines with a space between them. */
    String replies() {
        String written = out.toString(StandardCharsets.UTF_8);
        out.clear();
        return String.join(" ", Stream.of(written.split("\r\n", -1)).toList()).strip();
    }

    /** Lets what waits for a timer happen, until nothing waits. */
    void runTimers() {
        while (!timers.isEmpty()) {
            timers.removeFirst().run();
        }
    }

    boolean isEnded() {
        return dispatcher.isEnded();
    }
}

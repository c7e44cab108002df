package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.platform.threads.Waiting;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.ServerParameters;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Redis server on a real socket: fragmented commands, pipelining, limits and disconnection. */
class WorkerRedisTest {
    private static final int FRAME_BYTES = 64 << 10;
    private static final String POP = "*3\r\n$5\r\nBLPOP\r\n$1\r\nq\r\n$1\r\n0\r\n";
    private static final RedisLimits LIMITS = new RedisLimits(FRAME_BYTES, 6, 8, 64 << 10, 4, 32 << 10, 60_000);

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final Vertx vertx = Vertx.vertx();
    private final Context context = ((VertxInternal) vertx).createEventLoopContext();
    private ClientMemory memory;
    private WorkerRedis server;
    private int port;

    @BeforeEach
    void start() throws Exception {
        start(1 << 28);
    }

    private void start(long memoryBytes) throws Exception {
        memory = new ClientMemory(memoryBytes, (millis, step) -> vertx.setTimer(millis, _ -> step.run()));
        RedisSettings settings = FakeConnection.settings(
                0, false, false, AccessService.OPEN, new FakePeers().add("w1", FakeConnection.SCRIPTS), memory);
        settings.shared().parameters().change(Map.of(ServerParameters.MAX_CLIENTS, "3"));
        server = new WorkerRedis(vertx, context, cluster, settings, (_, _, _) -> {}, new ConcurrentHashMap<>(), LIMITS);
        port = server.start().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() throws Exception {
        server.close(Duration.ofMillis(10))
                .toCompletionStage()
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(10_000);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String receive(Socket socket, int bytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(bytes), StandardCharsets.UTF_8);
    }

    private static String receiveAll(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aPipelineOfAnyLengthGetsRepliesInOrder() throws IOException {
        try (Socket socket = connect()) {
            StringBuilder expected = new StringBuilder();
            StringBuilder sent = new StringBuilder();
            for (int i = 0; i < 5_000; i++) {
                sent.append("SET k")
                        .append(i % 50)
                        .append(' ')
                        .append(i)
                        .append("\r\nGET k")
                        .append(i % 50);
                sent.append("\r\n");
                String value = Integer.toString(i);
                expected.append("+OK\r\n$")
                        .append(value.length())
                        .append("\r\n")
                        .append(value)
                        .append("\r\n");
            }
            Thread sender = Thread.ofVirtual().start(() -> {
                try {
                    send(socket, sent.toString());
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            assertThat(receive(socket, expected.length())).isEqualTo(expected.toString());
            assertThat(sender).isNotNull();
        }
    }

    @Test
    void aClientThatDoesNotReadIsPaused() throws Exception {
        start(1 << 20);
        cluster.store("k", "v".repeat(30 << 10));
        int commands = 2_000;
        try (Socket socket = connect()) {
            Thread sender = Thread.ofVirtual().start(() -> {
                try {
                    for (int i = 0; i < commands; i++) {
                        send(socket, "GET k\r\n");
                    }
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            int each = "$30720\r\n\r\n".length() + (30 << 10);
            assertThat(receive(socket, each * commands)).hasSize(each * commands);
            assertThat(sender).isNotNull();
        }
    }

    @Test
    void clientsBeyondTheCommandLimitAreServedInOrder() throws Exception {
        Deque<Runnable> steps = new ArrayDeque<>();
        cluster.held = Optional.of(steps);
        String commands = "SET a 1\r\nSET b 1\r\nSET c 1\r\nSET d 1\r\n".repeat(2);
        String responses = "+OK\r\n".repeat(8);
        try (Socket first = connect();
                Socket second = connect();
                Socket third = connect()) {
            for (Socket socket : List.of(first, second, third)) {
                send(socket, commands);
            }
            AtomicInteger mostUnderWay = new AtomicInteger();
            long pump = vertx.setPeriodic(
                    1,
                    _ -> context.runOnContext(_ -> {
                        mostUnderWay.accumulateAndGet(steps.size(), Math::max);
                        Runnable step = steps.pollFirst();
                        if (step != null) {
                            step.run();
                        }
                    }));
            for (Socket socket : List.of(first, second, third)) {
                assertThat(receive(socket, responses.length())).isEqualTo(responses);
            }
            vertx.cancelTimer(pump);
            assertThat(cluster.runs).flatMap(RedisBatch::atomicCommands).hasSize(24);
            assertThat(mostUnderWay).hasPositiveValue().hasValueLessThanOrEqualTo(6 + 2 + 2);
        }
    }

    @Test
    void pipelinesThatWaitHoldOnlyTheirShareAndStopNoOtherConnection() throws IOException {
        Deque<Runnable> waiting = new ArrayDeque<>();
        cluster.held = Optional.of(waiting);
        try (Socket first = connect();
                Socket second = connect();
                Socket other = connect()) {
            Waiting.until(() -> server.connections() == 3);
            for (Socket socket : List.of(first, second)) {
                send(socket, "PING\r\n" + "SET {tag}locked 1\r\n".repeat(20));
                assertThat(receive(socket, 7)).isEqualTo("+PONG\r\n");
            }
            Waiting.until(() -> onEventLoop(() -> sentCommands() >= 8));
            onEventLoop(() -> cluster.held = Optional.empty());

            // A command that is larger than the read-ahead of a paused socket follows a pipeline beyond the share.
            send(other, "PING\r\n" + "SET {tag}free 1\r\nSET elsewhere 1\r\n".repeat(10));
            assertThat(receive(other, 107)).isEqualTo("+PONG\r\n" + "+OK\r\n".repeat(20));
            send(other, "SET {tag}free " + "x".repeat(40_000) + "\r\n");
            assertThat(receive(other, 5)).isEqualTo("+OK\r\n");
            assertThat(onEventLoop(this::sentCommands) - 21)
                    .as("all permits, and a third of that for the second pipeline")
                    .isEqualTo(8);

            context.runOnContext(_ -> waiting.forEach(Runnable::run));
            assertThat(receive(first, 100) + receive(second, 100)).isEqualTo("+OK\r\n".repeat(40));
        }
    }

    private int sentCommands() {
        return cluster.runs.stream()
                .mapToInt(batch -> batch.atomicCommands().size())
                .sum();
    }

    private <T> T onEventLoop(Supplier<T> step) {
        return CompletableFuture.supplyAsync(step, task -> context.runOnContext(_ -> task.run()))
                .join();
    }

    @Test
    void aProtocolErrorClosesOnlyItsOwnConnection() throws IOException {
        try (Socket bad = connect();
                Socket good = connect()) {
            send(bad, "PING\r\n*1\r\nPING\r\nPING\r\n");
            assertThat(receiveAll(bad)).isEqualTo("+PONG\r\n-ERR Protocol error: expected '$', got 'P'\r\n");
            send(good, "PING\r\n");
            assertThat(receive(good, 7)).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void anOversizedFrameClosesItsConnection() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "*2\r\n$4\r\nECHO\r\n$" + FRAME_BYTES + "\r\n");
            assertThat(receiveAll(socket)).isEqualTo("-ERR Protocol error: invalid bulk length\r\n");
        }
    }

    @Test
    void aCommandBeyondTheClientMemoryIsSkippedAndAbortsItsTransaction() throws Exception {
        start(20 << 10);
        try (Socket socket = connect()) {
            send(socket, "MULTI\r\n*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$50000\r\n");
            assertThat(receive(socket, 5)).isEqualTo("+OK\r\n");
            send(socket, "x".repeat(50_000) + "\r\n$2\r\nNX\r\nEXEC\r\nQUIT\r\n");
            assertThat(receiveAll(socket)).matches("-OOM .*Raise CLIENT_MEMORY\r\n-EXECABORT .*\r\n\\+OK\r\n");
        }
        assertThat(cluster.runs).isEmpty();
    }

    @Test
    void aReplyBeyondTheClientMemoryBecomesAnError() throws Exception {
        start(20 << 10);
        cluster.store("k", "v".repeat(50_000));
        try (Socket socket = connect()) {
            send(socket, "GET k\r\nQUIT\r\n");
            assertThat(receiveAll(socket)).endsWith("raise CLIENT_MEMORY\r\n+OK\r\n");
        }
    }

    @Test
    void aClientMaySendAWholePipelineBeforeItReads() throws IOException {
        cluster.store("k", "v".repeat(1 << 20));
        try (Socket socket = connect()) {
            Deque<Runnable> steps = new ArrayDeque<>();
            cluster.held = Optional.of(steps);
            vertx.setPeriodic(
                    1,
                    _ -> context.runOnContext(
                            _ -> Optional.ofNullable(steps.poll()).ifPresent(Runnable::run)));
            send(socket, "GET k\r\nWAIT 0 0\r\n".repeat(60) + "BLPOP q 0\r\n");
            Waiting.until(() -> server.blockedClients() == 1);
        }
    }

    @Test
    void partialCommandsBeyondTheClientMemoryAreCompletedInTurn() throws Exception {
        start(80 << 10);
        String unfinished = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$50002\r\n" + "x".repeat(50_000);
        try (Socket first = connect();
                Socket second = connect();
                Socket small = connect()) {
            send(first, unfinished);
            send(second, unfinished);
            Waiting.until(() -> memory.usage().bytes() > 80 << 10);
            send(small, "PING\r\n");
            assertThat(receive(small, 7)).isEqualTo("+PONG\r\n");
            send(first, "xx\r\n");
            send(second, "xx\r\n");
            assertThat(receive(first, 5) + receive(second, 5)).isEqualTo("+OK\r\n+OK\r\n");
            Waiting.until(() -> memory.usage().bytes() == 0);
        }
    }

    @Test
    void aTransactionBeyondTheClientMemoryIsDiscarded() throws Exception {
        start(80 << 10);
        String set = "SET k " + "x".repeat(45_000) + "\r\n";
        try (Socket socket = connect()) {
            send(socket, "MULTI\r\n" + set.repeat(3) + "EXEC\r\nQUIT\r\n");
            assertThat(receiveAll(socket))
                    .startsWith("+OK\r\n+QUEUED\r\n+QUEUED\r\n-OOM ")
                    .contains("\r\n-EXECABORT ");
        }
        assertThat(cluster.runs).isEmpty();
    }

    @Test
    void aReadWhoseReplyDoesNotFitRunsAgainInItsTurn() throws Exception {
        start(80 << 10);
        cluster.store("k", "v".repeat(50_000));
        try (Socket holder = connect();
                Socket reader = connect()) {
            send(holder, "MULTI\r\nSET other " + "x".repeat(50_000) + "\r\n");
            assertThat(receive(holder, 14)).isEqualTo("+OK\r\n+QUEUED\r\n");
            send(reader, "GET k\r\nQUIT\r\n");
            assertThat(receiveAll(reader)).isEqualTo("$50000\r\n" + "v".repeat(50_000) + "\r\n+OK\r\n");
        }
        assertThat(cluster.runs).hasSize(2);
    }

    @Test
    void aConnectionBeyondTheLimitGetsAnError() throws IOException {
        try (Socket first = connect();
                Socket second = connect();
                Socket third = connect();
                Socket fourth = connect()) {
            assertThat(receiveAll(fourth)).isEqualTo("-ERR max number of clients reached\r\n");
            send(third, "PING\r\n");
            assertThat(receive(third, 7)).isEqualTo("+PONG\r\n");
            assertThat(server.connections()).isEqualTo(3);
            assertThat(first.isConnected() && second.isConnected()).isTrue();
        }
    }

    @Test
    void aDisconnectIsNoticedWhileCommandsWaitBehindABlockedOne() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "BLPOP q 0\r\n");
            Waiting.until(() -> server.blockedClients() == 1);
            for (int i = 0; i < 2_000; i++) {
                send(socket, "SET k v\r\n");
            }
        }
        Waiting.until(() -> server.blockedClients() == 0);
        assertThat(cluster.runs).isEmpty();
    }

    @Test
    void onlyIdenticalPopsAreSentTogether() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "RPUSH q a b c d\r\n");
            assertThat(receive(socket, 4)).isEqualTo(":4\r\n");

            send(socket, POP.repeat(3) + POP.replace("BL", "BR"));

            assertThat(receive(socket, 4 * 18).replaceAll("[^a-d]", "")).isEqualTo("abcd");
            assertThat(cluster.runs.stream().map(run -> run.atomicCommands().size()))
                    .containsExactly(1, 3);
        }
    }

    @Test
    void identicalPopsDoNotBlockForAClientThatHasLeft() throws IOException {
        // Loading the classes would use up the turn in which the pops have to be dispatched.
        try (Socket socket = connect()) {
            send(socket, "RPUSH q a b c\r\n" + POP.repeat(3));
            receive(socket, 4 + 3 * 18);
        }
        cluster.runs.clear();
        Deque<Runnable> steps = new ConcurrentLinkedDeque<>();
        cluster.held = Optional.of(steps);
        try (Socket socket = connect()) {
            send(socket, POP.repeat(3) + "SET k v\r\n");
            Waiting.until(() -> !steps.isEmpty());
        }
        context.runOnContext(_ -> steps.removeFirst().run());

        Waiting.until(() -> server.connections() == 0 && server.blockedClients() == 0);
        assertThat(cluster.runs).hasSize(1);
    }

    @Test
    void aShutdownEndsABlockedCommand() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "PING\r\nBLPOP q 0\r\nPING\r\n");
            Waiting.until(() -> server.blockedClients() == 1);
            var _ = server.close(Duration.ofMinutes(1));
            assertThat(receiveAll(socket)).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void quitRepliesAndClosesTheConnection() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "SET k v\r\nQUIT\r\nGET k\r\n");
            assertThat(receiveAll(socket)).isEqualTo("+OK\r\n+OK\r\n");
        }
    }

    @Test
    void anHttpRequestClosesTheConnection() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "POST / HTTP/1.1\r\nHost: localhost\r\n\r\nSET k v\r\n");
            assertThat(receiveAll(socket)).isEmpty();
        }
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void aClientThatHasClosedItsSendingSideGetsAllReplies() throws IOException {
        Deque<Runnable> steps = new ConcurrentLinkedDeque<>();
        cluster.held = Optional.of(steps);
        vertx.setPeriodic(
                1,
                _ -> context.runOnContext(_ -> Optional.ofNullable(steps.poll()).ifPresent(Runnable::run)));
        try (Socket socket = connect()) {
            send(socket, "SET k v\r\nGET k\r\n".repeat(200) + "PING\r\n*2\r\n$3\r\nGET");
            socket.shutdownOutput();
            assertThat(receiveAll(socket)).isEqualTo("+OK\r\n$1\r\nv\r\n".repeat(200) + "+PONG\r\n");
        }
    }

    @Test
    void theEndOfTheInputEndsABlockedCommandThatFindsNothing() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "RPUSH q a\r\nBLPOP q 0\r\nPING\r\nBLPOP q 0\r\nSET k v\r\n");
            socket.shutdownOutput();
            assertThat(receiveAll(socket)).isEqualTo(":1\r\n*2\r\n$1\r\nq\r\n$1\r\na\r\n+PONG\r\n");
        }
        Waiting.until(() -> server.connections() == 0 && server.blockedClients() == 0);
        assertThat(cluster.records).doesNotContainKey(Bytes.utf8("k"));
    }
}

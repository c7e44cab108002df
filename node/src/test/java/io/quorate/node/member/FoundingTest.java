package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.RedisServerConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.TestDirectories;
import io.quorate.platform.tls.TlsOptions;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoundingTest {
    private static final String OWN = "http://127.0.0.1:8000";
    private static final String OTHER = "http://127.0.0.1:8100";

    @TempDir
    Path directory;

    private NodeConfig config(String join) throws Exception {
        return TestConfigs.of(Role.NODE, directory, Map.of("JOIN", join));
    }

    private static NodeIdentity identify(NodeConfig config) throws Exception {
        return new Founding(NodeSecurity.read(config))
                .identify(TestDirectories.node(config.directory()), TestDirectories.state(config.directory()));
    }

    @Test
    void aNodeThatIsNotListedFirstNeverCreatesACluster() throws Exception {
        NodeIdentity node = identify(config(OTHER + "," + OWN));

        assertThat(node.isFounder()).isFalse();
        assertThat(identify(config(OTHER))).isEqualTo(node);
    }

    @Test
    void theFirstListedNodeCreatesAClusterOnlyWhenAllOthersHaveRepliedThatTheyAreEmpty() throws Exception {
        AtomicReference<String> health = new AtomicReference<>("{}");
        Semaphore asked = new Semaphore(0);
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/health", exchange -> {
            byte[] body = String.valueOf(health.get()).getBytes(StandardCharsets.UTF_8);
            asked.release();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        worker.start();
        try {
            NodeConfig config =
                    config(OWN + ",http://127.0.0.1:" + (worker.getAddress().getPort() - 1));
            FutureTask<NodeIdentity> first = new FutureTask<>(() -> identify(config));
            Thread.startVirtualThread(first);
            assertThat(asked.tryAcquire(2, 1, TimeUnit.MINUTES)).isTrue();
            assertThat(first.isDone()).isFalse();

            health.set("{\"cluster\":\"c\"}");
            assertThat(first.get().isFounder()).isFalse();

            health.set("{\"cluster\":null}");
            assertThat(identify(config).isFounder()).isTrue();
        } finally {
            worker.stop(0);
        }
    }

    @Test
    void aNodeThatHasOnlyWaitedCanCreateAClusterWithAnotherController() throws Exception {
        NodeIdentity waiting = identify(config(OTHER));
        Files.createDirectory(directory.resolve(".quorate/metadata"));

        NodeIdentity founder = identify(config("no"));

        assertThat(founder.isFounder()).isTrue();
        assertThat(founder.id()).isEqualTo(waiting.id());
        assertThat(founder.controllerId()).isNotEqualTo(waiting.controllerId());
        assertThat(directory.resolve(".quorate/metadata")).doesNotExist();
    }

    @Test
    void aNodeThatWasCalledDoesNotCreateAClusterAtItsNextStart() throws Exception {
        NodeIdentity called = new NodeIdentity("n", "n.1", false, List.of(OTHER));
        called.store(TestDirectories.state(directory));

        assertThat(identify(config(""))).isEqualTo(called);
    }

    @Test
    void aSingleNodeRefusesToJoinAnotherClusterButAMemberAcceptsAnyUrl() throws Exception {
        NodeIdentity founder = identify(config("no"));
        assertThatThrownBy(() -> identify(config(OTHER))).hasMessageContaining("clusters cannot merge");

        founder.withControllers(List.of(OWN, OTHER)).store(TestDirectories.state(directory));
        assertThat(identify(config(OTHER)).isFounder()).isTrue();
    }

    @Test
    void anEmptiedMemberCreatesNoClusterWhileTheOthersAreStopped() throws Exception {
        Path emptied = Files.createDirectory(directory.resolve("first"));
        String port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = Integer.toString(free.getLocalPort() - 1_001);
        }
        NodeConfig config = TestConfigs.of(Role.NODE, emptied, Map.of("PORT", port));
        MemberMarker.write(config);

        assertThatThrownBy(() -> identify(config)).hasMessageContaining("creates no cluster");
        assertThat(emptied.resolve(".quorate")).isEmptyDirectory();

        Files.delete(directory.resolve(".first.member"));
        assertThat(identify(config).isFounder()).isTrue();

        RedisFiles files = RedisFiles.in(directory.resolve("redis"));
        Files.createDirectories(files.dataDirectory());
        NodeConfig nested = NodeConfig.of(
                Settings.of(Role.NODE, Map.of(Setting.PORT, port)),
                new RedisServerConfig(
                        Optional.of(files),
                        "",
                        TlsOptions.DEFAULT,
                        List.of(),
                        Optional.empty(),
                        "127.0.0.1",
                        List.of()),
                false);
        MemberMarker.write(nested);
        Files.delete(files.directory().resolve(".quorate.member"));
        assertThatThrownBy(() -> identify(nested))
                .as("all of Redis's directory was emptied")
                .hasMessageContaining(".redis.quorate.member");
    }

    @Test
    void onlyAPeersGreetingCountsAsACall() throws Exception {
        byte[] probe = "GET / HTTP/1.1".getBytes(StandardCharsets.UTF_8);
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            call(server, probe);
            assertThatThrownBy(() ->
                            PeerCalls.await(server, Duration.ofMillis(200)).orElseThrow())
                    .isInstanceOfAny(SocketTimeoutException.class, NoSuchElementException.class);

            call(server, Arrays.copyOf(new byte[] {0x16, 3}, probe.length));
            assertThat(PeerCalls.await(server, Duration.ofMinutes(1)))
                    .map(PeerCalls.Call::host)
                    .contains("127.0.0.1");
        }
    }

    private static void call(ServerSocket server, byte[] greeting) throws IOException {
        try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
            socket.getOutputStream().write(greeting);
        }
    }
}

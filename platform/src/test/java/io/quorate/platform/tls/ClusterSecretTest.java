package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ClientAuth;
import io.quorate.api.Bytes;
import io.quorate.platform.tls.Subject.Kind;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.interfaces.ECPublicKey;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSecretTest {
    private static final String SECRET = "5b1f0e7c9a4d83266e0fb7d1c48a9f35";
    private static final String OTHER = "c03a7e915fd2468b0a97e4c13d6f58b2";

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static NodeTls node(String id, String secret, Optional<CertificateFiles> files, boolean clientsNeedTls)
            throws InvalidCertificateException {
        return NodeTls.ofNode(id, Optional.of(ClusterSecret.parse(secret)), files, clientsNeedTls);
    }

    private static NodeTls node(String id, String secret) throws InvalidCertificateException {
        return node(id, secret, Optional.empty(), false);
    }

    /** Starts a port for clients, which answers with the caller's identity. */
    private Socket connect(NodeTls server) throws IOException {
        int port = vertx.createNetServer()
                .connectHandler(socket -> {
                    ChannelPipeline pipeline =
                            ((NetSocketInternal) socket).channelHandlerContext().pipeline();
                    server.addTlsDetector(pipeline, Bytes.utf8("use TLS"));
                    socket.exceptionHandler(_ -> {});
                    socket.handler(_ -> socket.write(
                                    Subject.at(pipeline).map(Subject::toString).orElse("anonymous"))
                            .onComplete(_ -> socket.close()));
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private static String ask(Socket socket) throws IOException {
        try (socket) {
            socket.getOutputStream().write("who am I".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String ask(NodeTls client, NodeTls server) throws IOException {
        return ask(client.connector(Subject::isController).secure(connect(server)));
    }

    private String askAsClient(NodeCertificate trusting, Optional<NodeCertificate> own, String name, NodeTls server)
            throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                own.stream().map(NodeCertificate::key).toArray(KeyManager[]::new),
                new TrustManager[] {trusting.trust().orElseThrow()},
                null);
        return ask(context.getSocketFactory().createSocket(connect(server), name, 0, true));
    }

    @Test
    void theDerivedKeyNeverChanges() throws Exception {
        var key = (ECPublicKey) ClusterSecret.authority(SECRET).certificate().getPublicKey();

        assertThat(key.getW().getAffineX().toString(16))
                .isEqualTo("4e1274e0708dbf702a50f379964786f2a3bfc2af421fb5642166243a5c05d478");
    }

    @Test
    void onlyNodesWithTheSameSecretAcceptEachOther() throws Exception {
        NodeTls server = node("n1", SECRET);

        assertThat(ask(node("n2", SECRET), server)).isEqualTo("node n2");
        assertThatThrownBy(() -> ask(node("n2", OTHER), server)).hasMessage(ClusterSecret.MISMATCH);
        assertThatThrownBy(() -> ask(node("n2", OTHER + "," + SECRET), server)).isInstanceOf(IOException.class);
        assertThat(ask(connect(server))).isEqualTo("anonymous");
    }

    @Test
    void eachStepOfAChangeOfTheSecretWorksWithTheNext() throws Exception {
        String[] steps = {SECRET, SECRET + "," + OTHER, OTHER + "," + SECRET, OTHER};
        for (int step = 1; step < steps.length; step++) {
            NodeTls before = node("n1", steps[step - 1]);
            NodeTls after = node("n2", steps[step]);
            assertThat(ask(before, after)).isEqualTo("node n1");
            assertThat(ask(after, before)).isEqualTo("node n2");
        }
    }

    @Test
    void theCaOfClientsIdentifiesNoNodeAndTheirCertificateCannotBeAvoided() throws Exception {
        TestCertificates ca = new TestCertificates(directory);
        Path own = ca.directory(new Subject(Kind.USER, "server"));
        CertificateFiles files = CertificateFiles.of(
                own.resolve("tls.crt"),
                own.resolve("tls.key"),
                Optional.of(own.resolve("ca.crt")),
                ClientAuth.REQUIRE,
                TlsOptions.DEFAULT);
        NodeTls server = node("n1", SECRET, Optional.of(files), true);
        NodeCertificate client = CertificateFiles.in(ca.directory(new Subject(Kind.NODE, "n2")), false)
                .current();
        NodeCertificate ofNode = ClusterSecret.parse(SECRET).issue("n3");

        assertThat(askAsClient(client, Optional.of(client), "localhost", server))
                .isEqualTo("anonymous");
        assertThat(ask(node("n2", SECRET), server)).isEqualTo("node n2");
        assertThat(ask(connect(server))).isEqualTo("use TLS");
        assertThatThrownBy(() -> askAsClient(client, Optional.empty(), "localhost", server))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> askAsClient(ofNode, Optional.empty(), ClusterSecret.SERVER_NAME, server))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aNodeCoversItsOwnWorkerAndController() {
        Subject node = new Subject(Kind.NODE, "n1");

        assertThat(Stream.of(Kind.values())
                        .flatMap(kind -> Stream.of("n1", "n1.3fa2c1", "n1.x.3fa2c1", "n10", "n10.3fa2c1")
                                .map(name -> new Subject(kind, name)))
                        .filter(node::covers)
                        .map(Subject::toString))
                .containsExactly("worker n1", "controller n1.3fa2c1", "node n1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5b1f0e7c9a4d83266e0fb7d1c48a9f3",
                "changeme-changeme-changeme-changeme",
                "abcdefghijklmnopqrstuvwxyz0123456789",
                "01101001100101101001011001101001",
                SECRET + ",short",
                SECRET + "," + OTHER + "," + SECRET
            })
    void aWeakSecretIsRefused(String text) {
        assertThat(ClusterSecret.parse(text).problem()).isPresent();
    }

    @Test
    void generatedSecretsAreAcceptedAndDiffer() {
        assertThat(Stream.generate(ClusterSecret::generate).limit(100))
                .doesNotHaveDuplicates()
                .allMatch(secret -> secret.problem().isEmpty());
    }
}

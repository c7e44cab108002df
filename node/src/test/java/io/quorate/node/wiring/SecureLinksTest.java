package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.outgoing.NodeHttpClient.Result;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.Subject.Kind;
import io.quorate.platform.tls.TestCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.HttpServerConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests between nodes with and without certificates. */
class SecureLinksTest {
    private static final Subject C1 = new Subject(Kind.CONTROLLER, "c1");
    private static final Subject W1 = new Subject(Kind.WORKER, "w1");

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private TestCertificates certified;

    @BeforeEach
    void anAuthority() {
        certified = new TestCertificates(directory);
    }

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private SecureLinks links(Optional<NodeTls> encryption, Subject self, boolean strict) throws StartupException {
        return SecureLinks.of(encryption, self, directory.resolve("required-" + self.name()), strict);
    }

    private SecureLinks w1(boolean strict) throws StartupException {
        return links(Optional.of(certified.encryption(W1)), W1, strict);
    }

    /** Starts a server that responds with the caller's identity. */
    private int process(SecureLinks links) {
        return process(
                links, pipeline -> Subject.at(pipeline).map(Subject::toString).orElse("nobody"));
    }

    private int process(SecureLinks links, Function<ChannelPipeline, String> response) {
        HttpServer server = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .connectionHandler(connection -> links.enableHttpTls(((HttpServerConnection) connection)
                        .channelHandlerContext()
                        .pipeline()))
                .requestHandler(request -> request.response()
                        .end(response.apply(((HttpServerConnection) request.connection())
                                .channelHandlerContext()
                                .pipeline())));
        return server.listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    private String ask(Dialer dialling, String address) {
        return ask(upstream(dialling), address);
    }

    private NodeHttpClient upstream(Dialer dialling) {
        return new NodeHttpClient(vertx, dialling, 5_000, 1_000);
    }

    /** Sends a request on a new connection. */
    private String ask(NodeHttpClient upstream, String address) {
        CompletableFuture<Result> response = new CompletableFuture<>();
        NodeHttpClient.Request request =
                new NodeHttpClient.Request("GET", address, "/", Map.of("Connection", "close"), Bytes.EMPTY, 5_000);
        vertx.runOnContext(_ -> upstream.send(request, response::complete));
        return switch (response.orTimeout(20, TimeUnit.SECONDS).join()) {
            case Result.Response answered -> answered.body().asUtf8().orElseThrow();
            case Result.NotSent(String detail) -> detail;
            case Result.Lost(String detail) -> "lost: " + detail;
        };
    }

    @Test
    void aNodeAuthenticatesOnAResumedSessionToo() throws Exception {
        String c1 = "http://127.0.0.1:" + process(links(Optional.of(certified.encryption(C1)), C1, false));
        NodeHttpClient controllers = upstream(w1(false).controllers());

        assertThat(ask(controllers, c1)).isEqualTo("worker w1");
        assertThat(ask(controllers, c1)).isEqualTo("worker w1");
        assertThat(ask(Dialer.PLAINTEXT, c1)).isEqualTo("nobody");
    }

    private SecureLinks withRequiredAuth(boolean isNew) throws StartupException {
        return SecureLinks.authenticated(certified.encryption(C1), C1, directory.resolve("required"), false, isNew);
    }

    @Test
    void aNewNodeThatRequiresAuthenticationNeverAcceptsPlaintext() throws Exception {
        SecureLinks links = withRequiredAuth(true);
        links.applyAccessRules(AccessRules.NONE);

        assertThat(ask(Dialer.PLAINTEXT, "http://127.0.0.1:" + process(links))).contains("requires TLS");
        assertThat(withRequiredAuth(false).isRequired()).as("after a restart").isTrue();
    }

    @Test
    void anExistingNodeReachesPeersWithoutCertificatesUntilTheClusterRequiresThem() throws Exception {
        SecureLinks links = withRequiredAuth(false);
        assertThat(links.isRequired()).isFalse();

        links.applyAccessRules(AccessRules.NONE.with(Security.REQUIRED));
        links.applyAccessRules(AccessRules.NONE);
        assertThat(links.isRequired()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 192.0.2.2, false", "true, 192.0.2.1, true", "false, 192.0.2.2, true"})
    void untilThenProtectedModeDecidesOnOtherMachines(boolean isProtected, String from, boolean isAccepted)
            throws Exception {
        SecureLinks links = withRequiredAuth(false);
        links = links.protectedMode(isProtected);
        Channel plaintext = new EmbeddedChannel() {
            @Override
            protected SocketAddress localAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 8_000);
            }

            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral(from), 50_000);
            }
        };

        assertThat(List.of(
                        links.isNode(plaintext.pipeline()),
                        links.mayReport(plaintext.pipeline(), "w1"),
                        links.group().acceptsPlaintext(plaintext.remoteAddress(), plaintext.localAddress())))
                .containsOnly(isAccepted);
    }

    @Test
    void aNodeWithoutACertificateIsReachedInPlaintextUnlessTlsIsRequired() throws Exception {
        int c1 = process(links(Optional.empty(), C1, false));

        assertThat(ask(w1(false).controllers(), "http://127.0.0.1:" + c1)).isEqualTo("nobody");
        assertThat(ask(w1(false).controllers(), "https://127.0.0.1:" + c1)).contains("does not support it");
        assertThat(ask(w1(true).controllers(), "http://127.0.0.1:" + c1)).contains("does not support it");
    }

    @Test
    void anUnexpectedOrUntrustedServerIsRejectedOnceTlsIsRequired() throws Exception {
        String worker = "http://127.0.0.1:" + process(links(Optional.of(certified.encryption(W1)), W1, false));
        NodeTls foreign = new TestCertificates(directory).encryption(C1);
        String stranger = "http://127.0.0.1:" + process(links(Optional.of(foreign), C1, false));

        assertThat(ask(w1(true).controllers(), worker)).contains("the peer's certificate is for worker w1");
        assertThat(ask(w1(true).nodes(), worker)).isEqualTo("worker w1");
        assertThat(ask(w1(true).controllers(), stranger)).contains("not signed by a CA in ca.crt");
    }

    @Test
    void aNodeLearnsThatItsCertificateWasRejected() throws Exception {
        String c1 = "http://127.0.0.1:" + process(links(Optional.of(certified.encryption(C1)), C1, true));
        NodeTls foreign = certified.encryption(W1, new TestCertificates(directory));

        assertThat(ask(links(Optional.of(foreign), W1, true).controllers(), c1))
                .contains("the peer rejected this node's certificate");
    }

    @Test
    void aPlaintextClientIsAdvisedToUseHttpsOnceTlsIsRequired() throws Exception {
        int c1 = process(links(Optional.of(certified.encryption(C1)), C1, true));

        assertThat(ask(Dialer.PLAINTEXT, "http://127.0.0.1:" + c1)).contains("https instead of http");
    }

    @Test
    void aNodeWithoutACertificateDoesNotStartIfTlsIsRequired() {
        assertThatThrownBy(() -> links(Optional.empty(), W1, true))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("Set TLS_DIR");
    }

    @Test
    void onlyAControllerMayNameTheSenderOfARequest() throws Exception {
        SecureLinks c1 = links(Optional.of(certified.encryption(C1)), C1, false);
        String address = "http://127.0.0.1:" + process(c1, pipeline -> "" + c1.isController(pipeline));

        assertThat(ask(c1.controllers(), address)).isEqualTo("true");
        assertThat(ask(w1(false).controllers(), address)).isEqualTo("false");
    }
}

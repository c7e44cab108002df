package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.ClientAuth;
import io.quorate.api.Bytes;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsOptionsTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();

    @BeforeEach
    void aCertificate() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("Test", DAY);
        new PemDirectory(directory)
                .write(authority, authority.issue(new Subject(Subject.Kind.WORKER, "w1"), List.of("localhost"), DAY));
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private SSLSocket secure(int port, String version, KeyManager... own) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own, new TrustManager[] {PemFiles.trustManager(directory.resolve("ca.crt"))}, null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setEnabledProtocols(new String[] {version});
        return socket;
    }

    private static String reply(SSLSocket socket) throws IOException {
        socket.getOutputStream().write(0);
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    /** Starts a server that replies with the client's identity. */
    private int serve(TlsOptions options, ClientAuth clients) throws Exception {
        CertificateFiles files = CertificateFiles.of(
                directory.resolve("tls.crt"), directory.resolve("tls.key"), Optional.empty(), clients, options);
        NodeTls tls = NodeTls.ofNode("n1", Optional.of(ClusterSecret.generate()), Optional.of(files), true);
        return vertx.createNetServer()
                .connectHandler(socket -> {
                    var pipeline =
                            ((NetSocketInternal) socket).channelHandlerContext().pipeline();
                    tls.addTlsDetector(pipeline, Bytes.EMPTY, false);
                    socket.handler(_ -> socket.end(Buffer.buffer(
                            Subject.at(pipeline).map(Subject::toString).orElse("nobody"))));
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @ParameterizedTest
    @CsvSource({
        "TLSv1.3, TLS_AES_256_GCM_SHA384, secp256r1, true",
        "TLSv1.3, TLS_AES_128_GCM_SHA256, secp256r1, false",
        "TLSv1.3, TLS_AES_256_GCM_SHA384, x25519, false",
        "TLSv1.2, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, secp256r1, false"
    })
    void onlyTheGivenProtocolsSuitesAndGroupsAreAccepted(String version, String suite, String group, boolean works)
            throws Exception {
        List<String> suites = List.of("TLS_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
        int port = serve(
                new TlsOptions(List.of("TLSv1.3"), suites, List.of("secp256r1"), "", Optional.empty(), false),
                ClientAuth.NONE);

        try (SSLSocket socket = secure(port, version)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setCipherSuites(new String[] {suite});
            parameters.setNamedGroups(new String[] {group});
            socket.setSSLParameters(parameters);
            if (works) {
                assertThat(reply(socket)).isEqualTo("nobody");
            } else {
                assertThatThrownBy(socket::startHandshake).isInstanceOf(IOException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-aes256", "-traditional -des3"})
    void anEncryptedKeyADirectoryOfCasAndTheCommonNameAsUserWork(String encryption) throws Exception {
        KeyManager client = PemFiles.keyManager(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        String script = "openssl pkey -in tls.key -out new " + encryption
                + " -passout pass:pw; mv new tls.key; mkdir cas; cp ca.crt cas";
        assertThat(shell(script)).isZero();
        Function<String, TlsOptions> options = password -> new TlsOptions(
                List.of("TLSv1.3"), List.of(), List.of(), password, Optional.of(directory.resolve("cas")), true);

        assertThatThrownBy(() -> serve(options.apply("wrong"), ClientAuth.REQUIRE))
                .hasMessageContaining("decrypted");
        assertThatThrownBy(() -> serve(options.apply("pw"), ClientAuth.REQUIRE)).hasMessageContaining("rehash");
        assertThat(shell("openssl rehash cas")).isZero();
        try (SSLSocket socket = secure(serve(options.apply("pw"), ClientAuth.REQUIRE), "TLSv1.3", client)) {
            assertThat(reply(socket)).isEqualTo("user w1");
        }
    }

    private int shell(String script) throws Exception {
        return new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .start()
                .waitFor();
    }
}

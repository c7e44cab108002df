package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslContext;
import io.quorate.api.Bytes;
import io.quorate.platform.net.HalfClose;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeTlsTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Subject W1 = new Subject(Subject.Kind.WORKER, "w1");

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private CertificateAuthority authority;

    @BeforeEach
    void anAuthority() throws Exception {
        authority = CertificateAuthority.create("Test", DAY);
    }

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private X509Certificate put(CertificateAuthority.Issued issued) throws InvalidCertificateException {
        new PemDirectory(directory).write(authority, issued);
        return issued.certificate();
    }

    private CertificateAuthority.Issued issued(String... names) throws Exception {
        return authority.issue(W1, List.of(names), DAY);
    }

    private int echo(NodeTls encryption) {
        NetServer server = vertx.createNetServer().connectHandler(socket -> {
            encryption.addTlsDetector(
                    ((NetSocketInternal) socket).channelHandlerContext().pipeline(), Bytes.utf8("TLS!"));
            socket.handler(socket::write);
        });
        return server.listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    private static String echoed(Socket socket) throws IOException {
        socket.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readNBytes(5), StandardCharsets.US_ASCII);
    }

    /** Writes a certificate for this machine, with a key of this kind. */
    private void putWithKey(String kind) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind.startsWith("secp") ? "EC" : kind);
        if (kind.startsWith("secp")) {
            generator.initialize(new ECGenParameterSpec(kind));
        } else if (kind.equals("RSA")) {
            generator.initialize(2_048);
        }
        KeyPair keys = generator.generateKeyPair();
        X509Certificate usual = issued("localhost", "127.0.0.1").certificate();
        var builder = new JcaX509v3CertificateBuilder(
                        authority.certificate(),
                        usual.getSerialNumber(),
                        usual.getNotBefore(),
                        usual.getNotAfter(),
                        usual.getSubjectX500Principal(),
                        keys.getPublic())
                .copyAndAddExtension(Extension.subjectAlternativeName, false, usual);
        X509Certificate signed = new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key())));
        put(new CertificateAuthority.Issued(signed, keys.getPrivate()));
    }

    private SSLSocket secure(int port, String version, KeyManager... own) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("authority", authority.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own, trust.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(new String[] {version});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private BigInteger serialNumber(int port) throws Exception {
        try (SSLSocket socket = secure(port, "TLSv1.3")) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aReplyCanFollowTheClientsCloseNotify(String protocol) throws Exception {
        put(issued("localhost", "127.0.0.1"));
        NodeTls encryption = NodeTls.with(directory, Optional.of("localhost"));
        NetServer server = vertx.createNetServer().connectHandler(socket -> {
            Channel channel =
                    ((NetSocketInternal) socket).channelHandlerContext().channel();
            encryption.addTlsDetector(channel.pipeline(), Bytes.utf8("TLS!"));
            Buffer received = Buffer.buffer();
            socket.handler(received::appendBuffer);
            new HalfClose(channel, new HalfClose.Listener() {
                @Override
                public boolean isIdle() {
                    return false;
                }

                @Override
                public void inputClosed() {
                    socket.end(received);
                }
            });
        });
        int port = server.listen(0, "127.0.0.1").await().actualPort();

        try (SSLSocket socket = secure(port, protocol)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            assertThat(socket.getInputStream()).hasContent("hello");
        }
    }

    @Test
    void onePortAcceptsTlsAndPlaintext() throws Exception {
        put(issued("localhost", "127.0.0.1"));
        int port = echo(NodeTls.with(directory, Optional.of("localhost")));

        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            try (SSLSocket socket = secure(port, version)) {
                assertThat(echoed(socket)).isEqualTo("hello");
                assertThat(socket.getSession().getProtocol()).isEqualTo(version);
            }
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(echoed(socket)).isEqualTo("hello");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RSA, NONE, true",
        "secp256r1, NONE, true",
        "secp384r1, NONE, true",
        "secp521r1, NONE, true",
        "Ed25519, NONE, false",
        "Ed448, NONE, false",
        "RSA, REQUIRE, false",
        "secp521r1, REQUIRE, false",
        "Ed25519, REQUIRE, false"
    })
    void everyKindOfKeyWorksAndBoringSslIsUsedWhereItCanBe(String kind, ClientAuth clients, boolean isNative)
            throws Exception {
        putWithKey(kind);
        Path chain = directory.resolve("tls.crt");
        Path key = directory.resolve("tls.key");
        CertificateFiles files =
                CertificateFiles.of(chain, key, Optional.of(directory.resolve("ca.crt")), clients, TlsOptions.DEFAULT);
        int port = echo(NodeTls.ofNode("n1", Optional.empty(), Optional.of(files), true));

        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            try (SSLSocket socket = secure(port, version, PemFiles.keyManager(chain, key))) {
                assertThat(echoed(socket)).isEqualTo("hello");
            }
        }
        boolean hasLibrary = OS.LINUX.isCurrentOs() && Files.notExists(Path.of("/etc/alpine-release"));
        assertThat(files.current().context() instanceof OpenSslContext).isEqualTo(isNative && hasLibrary);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Received fatal alert: unknown_ca",
                "error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA"
            })
    void anAlertOfEitherProviderIsExplained(String message) {
        assertThat(HandshakeFailure.of(new SSLHandshakeException(message)).orElseThrow())
                .contains("(unknown_ca)");
    }

    @Test
    void aClientRejectsAMismatchedHostName() throws Exception {
        put(issued("elsewhere"));
        int port = echo(NodeTls.with(directory, Optional.empty()));

        try (SSLSocket socket = secure(port, "TLSv1.3")) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLHandshakeException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "OPTIONAL"})
    void validFilesAreReloadedAndInvalidOnesIgnored(ClientAuth clients) throws Exception {
        BigInteger first = put(issued("localhost", "127.0.0.1")).getSerialNumber();
        CertificateFiles files = CertificateFiles.of(
                directory.resolve("tls.crt"),
                directory.resolve("tls.key"),
                Optional.of(directory.resolve("ca.crt")),
                clients,
                TlsOptions.DEFAULT);
        NodeTls encryption = NodeTls.ofNode("n1", Optional.empty(), Optional.of(files), true);
        int port = echo(encryption);
        assertThat(serialNumber(port)).isEqualTo(first);

        Files.writeString(directory.resolve("tls.crt"), "half of");
        Files.setLastModifiedTime(directory.resolve("tls.crt"), FileTime.fromMillis(1_000));
        encryption.reload();
        assertThat(serialNumber(port)).isEqualTo(first);

        BigInteger second = put(issued("localhost", "127.0.0.1")).getSerialNumber();
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        BigInteger now = serialNumber(port);
        while (!now.equals(second) && System.nanoTime() < deadline) {
            now = serialNumber(port);
        }
        assertThat(now).isEqualTo(second);
    }

    @Test
    void aMismatchedKeyIsRejected() throws Exception {
        put(issued("localhost"));
        byte[] key = Files.readAllBytes(directory.resolve("tls.key"));
        put(issued("localhost"));
        Files.write(directory.resolve("tls.key"), key);

        assertThatThrownBy(() -> NodeTls.with(directory, Optional.empty()))
                .isInstanceOf(InvalidCertificateException.class)
                .hasMessageContaining("is not the key of the certificate");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END",
                "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END"
            })
    void anUnreadableKeyIsRejectedWithAdvice(String text) throws Exception {
        put(issued("localhost"));
        Files.writeString(directory.resolve("tls.key"), text);

        assertThatThrownBy(() -> NodeTls.with(directory, Optional.empty()))
                .isInstanceOf(InvalidCertificateException.class)
                .hasMessageContaining("tls.key contains")
                .hasMessageContaining("It must");
    }

    @Test
    void anEmptyDirectoryIsRejected() {
        assertThatThrownBy(() -> NodeTls.with(directory, Optional.empty()))
                .isInstanceOf(InvalidCertificateException.class)
                .hasMessageContaining("tls.crt does not exist");
    }

    @Test
    void plaintextClientsAreRejectedOnceTlsIsRequired() throws Exception {
        put(issued("localhost", "127.0.0.1"));
        Path kept = directory.resolve("required");
        NodeTls encryption = NodeTls.with(directory, Optional.empty());
        encryption.join(W1, kept, false);
        int port = echo(encryption);

        try (Socket before = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(echoed(before)).isEqualTo("hello");
            encryption.require(true);
            assertThat(before.getInputStream().read()).isEqualTo(-1);
        }
        try (Socket after = new Socket(InetAddress.getLoopbackAddress(), port)) {
            after.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
            assertThat(after.getInputStream().readAllBytes()).asString().isEqualTo("TLS!");
        }
        try (SSLSocket socket = secure(port, "TLSv1.3")) {
            assertThat(echoed(socket)).isEqualTo("hello");
        }

        NodeTls restarted = NodeTls.with(directory, Optional.empty());
        restarted.join(W1, kept, false);
        assertThat(restarted.required()).isTrue();
        restarted.require(false);
        assertThat(kept).doesNotExist();
    }

    @Test
    void aCertificateForAnotherNodeFailsStartupIfTlsIsRequired() throws Exception {
        put(issued("localhost"));
        NodeTls encryption = NodeTls.with(directory, Optional.empty());
        Subject c1 = new Subject(Subject.Kind.CONTROLLER, "c1");

        encryption.join(c1, directory.resolve("required"), false);
        assertThat(encryption.ready()).isFalse();
        assertThatThrownBy(() -> encryption.join(c1, directory.resolve("required"), true))
                .isInstanceOf(InvalidCertificateException.class)
                .hasMessageContaining("it is for worker w1, not for controller c1")
                .hasMessageContaining("quorate cert controller c1");
    }

    @Test
    void aCertificateThatExpiresSoonIsReported() throws Exception {
        put(issued("localhost"));
        assertThat(NodeTls.with(directory, Optional.empty()).expiresSoon()).isPresent();
        put(authority.issue(W1, List.of("localhost"), DAY.multipliedBy(31)));
        assertThat(NodeTls.with(directory, Optional.empty()).expiresSoon()).isEmpty();
    }
}

package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.MixedReleaseCluster;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.PemFiles;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Client TLS and mTLS between nodes, with certificates from {@code quorate cert}. */
@Tag("alone")
class TlsIT {
    private static final Duration LIFE = Duration.ofDays(60);
    private static final Path DIRECTORY = Quorate.freshDirectory("tls-files");
    private static final Path AUTHORITY = DIRECTORY.resolve("tls").resolve("ca.crt");
    private static final ClusterUnderTest CLUSTER = start();

    private static ClusterUnderTest start() {
        String authority = DIRECTORY.resolve("ca").toString();
        String tls = DIRECTORY.resolve("tls").toString();
        quorate("cert", "authority", authority);
        quorate("cert", "worker", "w1", tls, "--authority", authority);
        return ClusterUnderTest.inOneProcess("tls", "--tls-dir", tls);
    }

    private static Quorate.Ended quorate(String... arguments) {
        Quorate.Ended ended = Quorate.run(Map.of(), List.of(arguments));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended;
    }

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void a_write_over_tls_is_visible_to_every_kind_of_client() {
        String https = CLUSTER.address("c1").replace("http:", "https:");
        try (QuorateClient client = QuorateClient.builder()
                .address(https)
                .certificateAuthority(AUTHORITY)
                .build()) {
            client.add(Bytes.utf8("n"), 7);
            assertThat(client.get(Bytes.utf8("n"))).isInstanceOf(ReadResult.Found.class);
        }

        RedisClient redis = RedisClient.create(RedisURI.builder()
                .withHost("localhost")
                .withPort(CLUSTER.port() - 999)
                .withSsl(true)
                .build());
        redis.setOptions(ClientOptions.builder()
                .sslOptions(SslOptions.builder()
                        .jdkSslProvider()
                        .trustManager(AUTHORITY.toFile())
                        .build())
                .build());
        assertThat(redis.connect().sync().incr("n")).isEqualTo(8);
        redis.shutdown();

        assertThat(quorate("get", "n", "--controller", https, "--ca", AUTHORITY.toString())
                        .output())
                .contains("8");
        assertThat(CLUSTER.read("w1", "n").body()).contains("8");
        assertThat(CLUSTER.get("w1", "/metrics").body()).contains("quorate_tls_certificate_end_time_seconds");
    }

    @Test
    void a_node_without_a_valid_certificate_is_rejected() throws Exception {
        Path directory = Quorate.freshDirectory("tls-parts");
        CertificateAuthority authority = CertificateAuthority.create("Test", LIFE);
        CertificateAuthority stranger = CertificateAuthority.create("Test", LIFE);
        // The controllers must not form their group yet, because a new cluster does not require TLS.
        List<String> untrusted = List.of("c2", "c3", "w3");
        for (String id : MixedReleaseCluster.ALL) {
            MixedReleaseCluster.certify(directory, id, authority, untrusted.contains(id) ? stranger : authority);
        }
        SSLContext w1 = context(directory.resolve("w1"));

        try (MixedReleaseCluster parts =
                new MixedReleaseCluster(Path.of(System.getProperty("quorate.dist")), directory, true)) {
            parts.awaitPrinted("c1", "the peer's certificate is not signed by a CA in ca.crt");
            assertThat(heartbeatOfW2(parts.address("c1"), w1)).contains("Only worker w2 may send");
            assertThat(heartbeatOfW2(parts.address("c1").replace("https:", "http:"), w1))
                    .contains("https instead of http");

            for (String id : untrusted) {
                MixedReleaseCluster.certify(directory, id, authority, authority);
            }
            parts.awaitPrinted("w3", "w3 connected to w1");
            parts.awaitPrinted("w1", "w1 connected to w3");
        }
    }

    /** Returns a controller's response to a heartbeat that claims to be from w2. */
    private static String heartbeatOfW2(String controller, SSLContext by) throws Exception {
        String heartbeat = """
                {"version":1,"worker":"w2","cluster":"00000000-0000-4000-8000-000000000001",
                "disk":"00000000-0000-0007-0000-000000000001","incarnation":2,
                "address":{"http":"http://127.0.0.1:8001","peer":"127.0.0.1:9001"},"zone":"","draining":false,
                "writeQuorum":2,"wallMillis":1700000000000,"mapVersion":9,"quietMillis":800,"sequence":41,
                "full":false,"reports":[],"unreachable":[],"stalled":[],
                "software":{"version":"1.2.3","level":1},"stopped":0,"diskLow":false}""";
        try (HttpClient http = HttpClient.newBuilder().sslContext(by).build()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(controller + "/heartbeat"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(heartbeat))
                    .build();
            return http.send(request, BodyHandlers.ofString()).body();
        }
    }

    /** Creates a TLS context from the certificates in a directory. */
    private static SSLContext context(Path directory) throws Exception {
        char[] password = {};
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, password);
        store.setCertificateEntry(
                "authority", PemFiles.certificates(directory.resolve("ca.crt")).getFirst());
        store.setKeyEntry(
                "own",
                PemFiles.privateKey(directory.resolve("tls.key")),
                password,
                PemFiles.certificates(directory.resolve("tls.crt")).toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}

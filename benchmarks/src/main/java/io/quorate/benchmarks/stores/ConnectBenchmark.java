package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.client.http.CaCertificates;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Measures a server's CPU time for a new connection. The time that passes would be mostly the client's. */
public final class ConnectBenchmark implements AutoCloseable {
    public static final int CONNECTIONS = 5_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String PASSWORD = "a password of the benchmark";

    private final ChildProcess server;
    private final int port;
    private final SSLContext tls;

    /** Starts Quorate or Valkey, with the same arguments. */
    public ConnectBenchmark(Workspace workspace, boolean isQuorate)
            throws IOException, GeneralSecurityException, InvalidCertificateException {
        int httpPort = ServeStore.takePorts(workspace);
        this.port = httpPort + ServeStore.REDIS_OFFSET;
        Path files = workspace.directory().resolve("tls-" + port);
        CertificateAuthority authority = CertificateAuthority.create("Benchmark", Duration.ofDays(90));
        new PemDirectory(files)
                .write(
                        authority,
                        authority.issue(
                                new Subject(Subject.Kind.USER, "server"), List.of("127.0.0.1"), Duration.ofDays(90)));
        List<String> command = new ArrayList<>(
                isQuorate
                        ? List.of(QuorateStore.script().toString(), "redis-server", "--http-port", "" + httpPort)
                        : List.of(RedisStore.program().path().toString()));
        command.addAll(List.of("--bind", "127.0.0.1", "--port", "" + port, "--tls-port", "" + (port + 1)));
        command.addAll(List.of("--requirepass", PASSWORD, "--tls-auth-clients", "no"));
        command.addAll(List.of("--tls-cert-file", files + "/tls.crt", "--tls-key-file", files + "/tls.key"));
        this.server = workspace.start(isQuorate ? "quorate" : "redis", command);
        server.await(TIMEOUT, () -> server.output().contains("Ready to accept connections"));
        this.tls = CaCertificates.trusted(files.resolve("ca.crt"));
    }

    /** Connects, authenticates and pings many times, after so many passes to warm up. No session is resumed. */
    public double cpuMicros(boolean usesTls, int warmUps) throws IOException {
        for (int pass = 0; pass < warmUps; pass++) {
            connectAll(usesTls);
        }
        long before = ProcessStats.cpuMicros(server.process().pid());
        connectAll(usesTls);
        return (double) (ProcessStats.cpuMicros(server.process().pid()) - before) / CONNECTIONS;
    }

    private void connectAll(boolean usesTls) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), usesTls ? port + 1 : port);
        for (int each = 0; each < CONNECTIONS; each++) {
            Socket socket = usesTls ? tls.getSocketFactory().createSocket() : new Socket();
            try (RedisConnection connection = new RedisConnection(socket, address, TIMEOUT)) {
                String replies = connection.call("AUTH", PASSWORD) + connection.call("PING");
                if (!replies.equals("+OK+PONG")) {
                    throw new IllegalStateException("A new connection got " + replies);
                }
                if (socket instanceof SSLSocket secure) {
                    secure.getSession().invalidate();
                }
            }
        }
    }

    @Override
    public void close() {
        server.close();
    }
}

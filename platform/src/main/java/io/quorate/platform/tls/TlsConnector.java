package io.quorate.platform.tls;

import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections to other nodes: over mTLS if both sides support it, otherwise in plaintext unless TLS is required.
 * Thread-safe.
 */
public final class TlsConnector {
    private static final Logger LOG = LoggerFactory.getLogger(TlsConnector.class);

    private static final int HANDSHAKE_SECONDS = 4;

    private final NodeTls nodeTls;
    private final Predicate<Subject> expected;
    private volatile @Nullable CachedOptions cached;
    private volatile String lastWarning = "";

    /** Reusing the same options object lets an HTTP client keep its pooled connections. */
    private record CachedOptions(NodeCertificate certificate, ClientSSLOptions options) {}

    TlsConnector(NodeTls nodeTls, Predicate<Subject> expected) {
        this.nodeTls = nodeTls;
        this.expected = expected;
    }

    /**
     * Opens a connection.
     *
     * @param address an https address never falls back to plaintext
     * @param attempt connects with the given TLS options, or in plaintext if they are empty
     */
    public <T> Future<T> open(String address, Function<Optional<ClientSSLOptions>, Future<T>> attempt) {
        boolean tlsOnly = address.startsWith("https:");
        Optional<ClientSSLOptions> options = nodeTls.nodeCertificate().map(this::options);
        if (options.isEmpty()) {
            return tlsOnly || nodeTls.required()
                    ? Future.failedFuture(new SSLException("this node has no node certificate"))
                    : attempt.apply(options);
        }
        return attempt.apply(options)
                .recover(failure -> !tlsOnly && mayFallBackToPlaintext(address, failure)
                        ? attempt.apply(Optional.empty())
                        : Future.failedFuture(explain(failure)));
    }

    private ClientSSLOptions options(NodeCertificate certificate) {
        CachedOptions now = cached;
        if (now == null || !now.certificate().equals(certificate)) {
            now = new CachedOptions(
                    certificate,
                    new ClientSSLOptions()
                            .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                            .setHostnameVerificationAlgorithm("")
                            .setKeyCertOptions(KeyCertOptions.wrap(certificate.key()))
                            .setTrustOptions(TrustOptions.wrap(trust(certificate))));
            cached = now;
        }
        return now.options();
    }

    private PeerIdentityVerifier trust(NodeCertificate certificate) {
        return new PeerIdentityVerifier(certificate.trust().orElseThrow(), expected);
    }

    /** Returns a client engine for use outside Vert.x; empty if this node has no node certificate. */
    public Optional<SSLEngine> engine() {
        return nodeTls.nodeCertificate().map(certificate -> {
            SSLEngine engine = context(certificate).createSSLEngine();
            engine.setUseClientMode(true);
            return engine;
        });
    }

    /** Completes a handshake on a blocking socket that is connected to the HTTP port of another node. */
    public Socket secure(Socket plain) throws IOException {
        NodeCertificate certificate =
                nodeTls.nodeCertificate().orElseThrow(() -> new SSLException("this node has no node certificate"));
        var socket = (SSLSocket) context(certificate)
                .getSocketFactory()
                .createSocket(plain, nodeTls.serverName().orElse(null), plain.getPort(), true);
        try {
            socket.startHandshake();
            return socket;
        } catch (SSLException failure) {
            throw new SSLException(explain(failure).getMessage(), failure);
        }
    }

    private SSLContext context(NodeCertificate certificate) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {certificate.key()}, new TrustManager[] {trust(certificate)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM does not support TLS", e);
        }
    }

    /**
     * Whether to retry in plaintext after this failure. Until TLS is required, a failed handshake is tolerated, because
     * certificates may be missing or wrong while TLS is being rolled out.
     */
    public boolean mayFallBackToPlaintext(String address, Throwable failure) {
        boolean fallBack = !nodeTls.required() && isHandshakeFailure(failure);
        if (fallBack) {
            HandshakeFailure.of(failure)
                    .ifPresent(fault -> warnOnce("Falling back to plaintext for " + address + ": " + fault));
        }
        return fallBack;
    }

    private void warnOnce(String line) {
        if (!line.equals(lastWarning)) {
            lastWarning = line;
            LOG.warn("{}", line);
        }
    }

    private static boolean isHandshakeFailure(Throwable failure) {
        return failure instanceof IOException
                && !(failure instanceof ConnectException || failure instanceof NoRouteToHostException);
    }

    private String describeNoHandshake(Throwable failure) {
        return failure instanceof SslHandshakeTimeoutException
                ? "the TLS handshake timed out"
                : "TLS is required, but the peer does not support it; start the peer with "
                        + (nodeTls.hasSecret() ? "SECRET" : "TLS_DIR");
    }

    private String inOwnTerms(String fault) {
        return nodeTls.hasSecret() && fault.equals(HandshakeFailure.UNTRUSTED) ? ClusterSecret.MISMATCH : fault;
    }

    /** Translates a handshake failure into an actionable message. */
    public Throwable explain(Throwable failure) {
        return isHandshakeFailure(failure)
                ? new SSLException(
                        HandshakeFailure.of(failure)
                                .map(this::inOwnTerms)
                                .orElseGet(() -> describeNoHandshake(failure)),
                        failure)
                : failure;
    }
}

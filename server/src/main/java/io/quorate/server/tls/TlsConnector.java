package io.quorate.server.tls;

import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections that this process opens to certain others: by TLS if both sides can, else in plain, unless TLS is
 * required. Thread-safe.
 */
public final class TlsConnector {
    private static final Logger LOG = LoggerFactory.getLogger(TlsConnector.class);

    private static final int HANDSHAKE_SECONDS = 4;

    private final NodeTls encryption;
    private final Predicate<Subject> expected;
    private volatile @Nullable CachedOptions cached;
    private volatile String said = "";

    /** The same options again and again, so that a client may keep its connections. */
    private record CachedOptions(NodeCertificate certificate, ClientSSLOptions options) {}

    TlsConnector(NodeTls encryption, Predicate<Subject> expected) {
        this.encryption = encryption;
        this.expected = expected;
    }

    /**
     * Opens a connection.
     *
     * @param address one that begins with https is not talked to in plain, whatever the cluster requires
     * @param attempt opens it with these options, in plain without any
     */
    public <T> Future<T> open(String address, Function<Optional<ClientSSLOptions>, Future<T>> attempt) {
        boolean tlsOnly = address.startsWith("https:");
        Optional<ClientSSLOptions> options = encryption.nodeCertificate().map(this::options);
        if (options.isEmpty()) {
            return tlsOnly || encryption.required()
                    ? Future.failedFuture(new SSLException("this process has no certificate for other processes"))
                    : attempt.apply(options);
        }
        return attempt.apply(options)
                .recover(failure -> !tlsOnly && mayFallBackToPlaintext(address, failure)
                        ? attempt.apply(Optional.empty())
                        : Future.failedFuture(said(failure)));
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

    private IdentityTrustManager trust(NodeCertificate certificate) {
        return new IdentityTrustManager(certificate.trust().orElseThrow(), expected);
    }

    /** The same for a client with a network stack of its own; empty if it has to begin in plain. */
    public Optional<SSLEngine> engine() {
        return encryption.nodeCertificate().map(certificate -> {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(new KeyManager[] {certificate.key()}, new TrustManager[] {trust(certificate)}, null);
                SSLEngine engine = context.createSSLEngine();
                engine.setUseClientMode(true);
                return engine;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("This JVM has no TLS", e);
            }
        });
    }

    /**
     * Whether a connection that failed so may be plain instead, as somebody is there. Until TLS is required, certificates
     * may be wrong or missing on the way there.
     */
    public boolean mayFallBackToPlaintext(String address, Throwable failure) {
        boolean fallBack = !encryption.required() && isHandshakeFailure(failure);
        if (fallBack) {
            HandshakeFailure.of(failure).ifPresent(fault -> warnOnce("Talks in plain to " + address + ": " + fault));
        }
        return fallBack;
    }

    private void warnOnce(String line) {
        if (!line.equals(said)) {
            said = line;
            LOG.warn("{}", line);
        }
    }

    private static boolean isHandshakeFailure(Throwable failure) {
        return failure instanceof IOException && !(failure instanceof ConnectException);
    }

    private static String describeNoHandshake(Throwable failure) {
        return failure instanceof SslHandshakeTimeoutException
                ? "it did not answer by TLS in time"
                : "it does not speak TLS, which is required: start it with TLS_DIR";
    }

    /** The failure in words that say what to do. */
    public static Throwable said(Throwable failure) {
        return isHandshakeFailure(failure)
                ? new SSLException(HandshakeFailure.of(failure).orElseGet(() -> describeNoHandshake(failure)), failure)
                : failure;
    }
}

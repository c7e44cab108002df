package io.quorate.platform.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies the server's identity as well as its chain, because an address may now belong to another node. */
final class PeerIdentityVerifier extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager trust;
    private final Predicate<Subject> expected;

    PeerIdentityVerifier(X509ExtendedTrustManager trust, Predicate<Subject> expected) {
        this.trust = trust;
        this.expected = expected;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        Optional<Subject> subject = Subject.of(chain[0]);
        if (subject.filter(expected).isEmpty()) {
            throw new UnexpectedIdentityException(subject);
        }
    }

    /** The certificate is trusted, but identifies an unexpected peer. */
    static final class UnexpectedIdentityException extends CertificateException {
        UnexpectedIdentityException(Optional<Subject> subject) {
            super("the peer's certificate is for "
                    + subject.map(Subject::toString).orElse("an unrecognized subject"));
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        trust.checkServerTrusted(chain, type, engine);
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        trust.checkServerTrusted(chain, type, socket);
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        trust.checkServerTrusted(chain, type);
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        trust.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        trust.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        trust.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.getAcceptedIssuers();
    }
}

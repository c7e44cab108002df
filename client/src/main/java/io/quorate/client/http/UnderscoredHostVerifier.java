package io.quorate.client.http;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's trust manager, except that a host name with an underscore, which the JDK rejects as illegal, is compared here
 * with the DNS names in the certificate. The chain is always validated by the JDK.
 */
public final class UnderscoredHostVerifier extends X509ExtendedTrustManager {
    /** The type of a subject alternative name that is a DNS name (RFC 5280, section 4.2.1.6). */
    private static final Integer DNS_NAME = 2;

    private final X509ExtendedTrustManager standard;

    private UnderscoredHostVerifier(X509ExtendedTrustManager standard) {
        this.standard = standard;
    }

    /** Returns a TLS context that trusts the CAs in the key store, or the JVM's default CAs if it is null. */
    static SSLContext context(@Nullable KeyStore cas) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(cas);
        TrustManager first = factory.getTrustManagers()[0];
        TrustManager trust =
                first instanceof X509ExtendedTrustManager known ? new UnderscoredHostVerifier(known) : first;
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {trust}, null);
        return context;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        String host = engine.getPeerHost();
        if (host == null || !host.contains("_")) {
            standard.checkServerTrusted(chain, type, engine);
            return;
        }
        standard.checkServerTrusted(chain, type);
        requireName(chain[0], host);
    }

    /** Throws unless the certificate has a DNS name that matches the host. */
    public static void requireName(X509Certificate certificate, String host) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null || names.stream().noneMatch(name -> matches(name, host))) {
            throw new CertificateException("No subject alternative DNS name matching " + host + " found.");
        }
    }

    private static boolean matches(List<?> alternativeName, String host) {
        String name = String.valueOf(alternativeName.get(1));
        int dot = host.indexOf('.');
        return DNS_NAME.equals(alternativeName.get(0))
                && (name.equalsIgnoreCase(host) || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot))));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        standard.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        standard.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        standard.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        standard.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        standard.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return standard.getAcceptedIssuers();
    }
}

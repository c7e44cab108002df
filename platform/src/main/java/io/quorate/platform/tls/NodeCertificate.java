package io.quorate.platform.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;

/**
 * A node's certificate chain, private key and trusted CAs.
 *
 * @param chain the leaf certificate first
 * @param trust empty if there is no CA file
 * @param context the server-side TLS context
 */
record NodeCertificate(
        List<X509Certificate> chain, X509KeyManager key, Optional<X509ExtendedTrustManager> trust, SslContext context) {
    /** The file names match those of a Kubernetes TLS secret. */
    static final String CHAIN_FILE = "tls.crt";

    static final String KEY_FILE = "tls.key";

    static final String CA_FILE = "ca.crt";

    /** Unlike PKCS #12, it does not spend time on stretching the empty password. */
    private static final String IN_MEMORY_STORE = "JKS";

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    NodeCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Loads the files and checks that the key matches the certificate.
     *
     * @param clients whether a client needs a certificate. One from an untrusted CA is rejected unless this is NONE.
     */
    static NodeCertificate read(
            Path chainFile, Path keyFile, Optional<Path> caFile, ClientAuth clients, TlsOptions options)
            throws InvalidCertificateException {
        List<X509Certificate> chain = PemFiles.certificates(chainFile);
        X509KeyManager keyManager = PemFiles.keyManager(chain, chainFile, keyFile, options.keyPassword());
        List<Path> authorities =
                Stream.concat(caFile.stream(), options.caDirectory().stream()).toList();
        Optional<X509ExtendedTrustManager> trust =
                authorities.isEmpty() ? Optional.empty() : Optional.of(PemFiles.trustManager(authorities));
        try {
            return of(chain, keyManager, trust, clients, options);
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidCertificateException(
                    "The certificate in " + chainFile + " cannot be used (" + unusable.getMessage() + ").");
        }
    }

    /** A certificate that is only for connections between nodes, which need a certificate from one of these CAs. */
    static NodeCertificate of(CertificateAuthority.Issued own, List<X509Certificate> authorities)
            throws GeneralSecurityException {
        try {
            KeyStore trusted = KeyStore.getInstance(IN_MEMORY_STORE);
            trusted.load(null, null);
            for (X509Certificate authority : authorities) {
                trusted.setCertificateEntry("ca" + trusted.size(), authority);
            }
            List<X509Certificate> chain = List.of(own.certificate());
            return of(
                    chain,
                    PemFiles.keyManager(chain, own.key(), IN_MEMORY_STORE),
                    Optional.of(PemFiles.trustManager(trusted)),
                    ClientAuth.REQUIRE,
                    TlsOptions.DEFAULT);
        } catch (IOException unusable) {
            throw new GeneralSecurityException(unusable);
        }
    }

    private static NodeCertificate of(
            List<X509Certificate> chain,
            X509KeyManager key,
            Optional<X509ExtendedTrustManager> trust,
            ClientAuth clients,
            TlsOptions options)
            throws IOException {
        PrivateKey own = key.getPrivateKey(PemFiles.KEY_ALIAS);
        // Netty's BoringSSL cannot use EdDSA keys, and accepts no client certificate with EdDSA or P-521.
        boolean isNative = (trust.isEmpty() || clients == ClientAuth.NONE)
                && !(own instanceof EdECKey)
                && !options.restrictsAlgorithms()
                && OpenSsl.isAvailable();
        // Given a key manager, BoringSSL would parse the key for each handshake.
        SslContextBuilder builder = isNative
                ? SslContextBuilder.forServer(own, key.getCertificateChain(PemFiles.KEY_ALIAS))
                        .keyStoreType(IN_MEMORY_STORE)
                        .sslProvider(SslProvider.OPENSSL)
                : SslContextBuilder.forServer(key).sslProvider(SslProvider.JDK);
        trust.ifPresent(manager -> builder.trustManager(manager).clientAuth(clients));
        return new NodeCertificate(
                chain,
                key,
                trust,
                options.restrict(builder.protocols(options.protocols()).build()));
    }

    Optional<Subject> subject() {
        return Subject.of(chain.getFirst());
    }

    Instant expiresAt() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Returns why the certificate cannot authenticate this node to others, or empty if it can. */
    Optional<String> identityMismatch(Subject self) {
        if (trust.isEmpty()) {
            return Optional.of("there is no " + CA_FILE);
        }
        Optional<Subject> named = subject();
        return named.filter(owner -> owner.covers(self)).isPresent()
                ? Optional.empty()
                : Optional.of("it is for " + named.map(Subject::toString).orElse("an unrecognized subject")
                        + ", not for " + self);
    }

    /** Describes the problem if the certificate has expired or is not valid yet. */
    Optional<String> validityProblem(Instant now) {
        Instant notBefore = chain.getFirst().getNotBefore().toInstant();
        if (now.isBefore(notBefore)) {
            return Optional.of("is not valid before " + notBefore + "; check this machine's clock");
        }
        return now.isAfter(expiresAt()) ? Optional.of("expired at " + expiresAt() + "; renew it") : Optional.empty();
    }

    /** Whether a subject alternative name matches the host name or IP address. */
    boolean isFor(String host) {
        try {
            Collection<List<?>> names = chain.getFirst().getSubjectAlternativeNames();
            return names != null && names.stream().anyMatch(name -> isFor(host, (Integer) name.get(0), name.get(1)));
        } catch (CertificateException malformed) {
            return false;
        }
    }

    private static boolean isFor(String host, int kind, Object name) {
        String text = String.valueOf(name);
        return switch (kind) {
            case IP_ADDRESS -> text.equals(host);
            case DNS_NAME ->
                text.equalsIgnoreCase(host)
                        || (text.startsWith("*.")
                                && host.substring(host.indexOf('.') + 1).equalsIgnoreCase(text.substring(2)));
            default -> false;
        };
    }
}

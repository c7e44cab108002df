package io.quorate.server.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    NodeCertificate {
        chain = List.copyOf(chain);
    }

    /** Loads the files and checks that the key matches the certificate. */
    static NodeCertificate in(Path directory) throws InvalidCertificateException {
        List<X509Certificate> chain = PemFiles.certificates(directory.resolve(CHAIN_FILE));
        X509KeyManager keyManager =
                PemFiles.keyManager(chain, directory.resolve(CHAIN_FILE), directory.resolve(KEY_FILE));
        Optional<X509ExtendedTrustManager> trust = Files.exists(directory.resolve(CA_FILE))
                ? Optional.of(PemFiles.trustManager(directory.resolve(CA_FILE)))
                : Optional.empty();
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(keyManager)
                    .sslProvider(SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2");
            // A client certificate is optional, but one from an untrusted CA is rejected.
            trust.ifPresent(manager -> builder.trustManager(manager).clientAuth(ClientAuth.OPTIONAL));
            return new NodeCertificate(chain, keyManager, trust, builder.build());
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidCertificateException(
                    "The certificate in " + directory + " cannot be used (" + unusable.getMessage() + ").");
        }
    }

    Instant expiresAt() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Returns why the certificate cannot authenticate this node to others, or empty if it can. */
    Optional<String> identityMismatch(Subject self) {
        if (trust.isEmpty()) {
            return Optional.of("there is no " + CA_FILE);
        }
        Optional<Subject> named = Subject.of(chain.getFirst());
        return named.equals(Optional.of(self))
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

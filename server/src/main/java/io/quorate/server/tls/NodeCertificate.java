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
 * What a process shows to others: a certificate, those that lead to its authority, and the private key.
 *
 * @param chain its own certificate first
 * @param key shows them
 * @param trust whom it trusts; empty if it knows no authority
 * @param context makes TLS of it for those who come
 */
record NodeCertificate(
        List<X509Certificate> chain, X509KeyManager key, Optional<X509ExtendedTrustManager> trust, SslContext context) {
    /** The names of the files in a folder, as Kubernetes has them in a secret for TLS. */
    static final String CHAIN_FILE = "tls.crt";

    static final String KEY_FILE = "tls.key";

    static final String CA_FILE = "ca.crt";

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    NodeCertificate {
        chain = List.copyOf(chain);
    }

    /** Reads both files, and checks that they belong together. */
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
            // Who shows no certificate is served; who shows one of another authority is not.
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

    /** Why it does not show other processes that this one is that part of the cluster; empty if it does. */
    Optional<String> identityMismatch(Subject self) {
        if (trust.isEmpty()) {
            return Optional.of("there is no " + CA_FILE + " beside it");
        }
        Optional<Subject> named = Subject.of(chain.getFirst());
        return named.equals(Optional.of(self))
                ? Optional.empty()
                : Optional.of("it is for " + named.map(Subject::toString).orElse("no part of a cluster") + ", not for "
                        + self);
    }

    /** What clients will say against it at that time, if anything. */
    Optional<String> validityProblem(Instant now) {
        Instant notBefore = chain.getFirst().getNotBefore().toInstant();
        if (now.isBefore(notBefore)) {
            return Optional.of("is valid from " + notBefore + " on: look at the clock of this machine");
        }
        return now.isAfter(expiresAt())
                ? Optional.of("ended at " + expiresAt() + ": put a new one there")
                : Optional.empty();
    }

    /** Whether it was made for that name or IP address. */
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

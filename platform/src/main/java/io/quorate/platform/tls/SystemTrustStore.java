package io.quorate.platform.tls;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.Provider;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the operating system's CA certificates the JVM's default trust store in the bundled Java runtime.
 *
 * <p>{@code deploy/bundle} removes that runtime's own {@code cacerts}, which would be the build machine's, and registers
 * this provider. It adds a read-only type of key store for a file of PEM certificates, so that the JDK reads the file only
 * when a TLS connection needs it.
 */
public final class SystemTrustStore extends Provider {
    /** Debian, Ubuntu and Arch; Red Hat and Fedora, in two places; SUSE; others. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final String TYPE = "QuoratePem";
    private static final String PROPERTY = "javax.net.ssl.trustStore";

    public SystemTrustStore() {
        super("QuorateSystemTrust", "1", "Reads CA certificates from a PEM file");
        putService(new Service(this, "KeyStore", TYPE, PemCertificates.class.getName(), null, null));
    }

    /** Selects the system's certificates, unless the runtime has a trust store or the user has specified one. */
    public static void select() {
        if (System.getProperty(PROPERTY) == null
                && !Files.exists(Path.of(System.getProperty("java.home"), "lib/security/cacerts"))) {
            Optional.ofNullable(System.getenv("SSL_CERT_FILE"))
                    .filter(file -> !file.isEmpty())
                    .or(() -> BUNDLES.stream()
                            .filter(file -> Files.isReadable(Path.of(file)))
                            .findFirst())
                    .ifPresent(file -> {
                        System.setProperty(PROPERTY, file);
                        System.setProperty(PROPERTY + "Type", TYPE);
                    });
        }
    }

    /** The key store, which the JDK instantiates by its name. */
    public static final class PemCertificates extends KeyStoreSpi {
        private final Map<String, Certificate> certificates = new LinkedHashMap<>();

        @Override
        public void engineLoad(@Nullable InputStream in, char @Nullable [] password) throws CertificateException {
            if (in != null) {
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(new BufferedInputStream(in))
                        .forEach(each -> certificates.put("ca-" + certificates.size(), each));
            }
        }

        @Override
        public Enumeration<String> engineAliases() {
            return Collections.enumeration(certificates.keySet());
        }

        @Override
        public int engineSize() {
            return certificates.size();
        }

        @Override
        public boolean engineContainsAlias(String alias) {
            return certificates.containsKey(alias);
        }

        @Override
        public boolean engineIsCertificateEntry(String alias) {
            return certificates.containsKey(alias);
        }

        @Override
        public @Nullable Certificate engineGetCertificate(String alias) {
            return certificates.get(alias);
        }

        @Override
        public @Nullable String engineGetCertificateAlias(Certificate certificate) {
            return certificates.keySet().stream()
                    .filter(alias -> certificate.equals(certificates.get(alias)))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public boolean engineIsKeyEntry(String alias) {
            return false;
        }

        @Override
        public @Nullable Key engineGetKey(String alias, char[] password) {
            return null;
        }

        @Override
        public Certificate @Nullable [] engineGetCertificateChain(String alias) {
            return null;
        }

        @Override
        public @Nullable Date engineGetCreationDate(String alias) {
            return null;
        }

        @Override
        public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
                throws KeyStoreException {
            throw readOnly();
        }

        @Override
        public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) throws KeyStoreException {
            throw readOnly();
        }

        @Override
        public void engineSetCertificateEntry(String alias, Certificate certificate) throws KeyStoreException {
            throw readOnly();
        }

        @Override
        public void engineDeleteEntry(String alias) throws KeyStoreException {
            throw readOnly();
        }

        @Override
        public void engineStore(OutputStream out, char[] password) throws IOException {
            throw new IOException(readOnly());
        }

        private static KeyStoreException readOnly() {
            return new KeyStoreException("The system's trust store is read-only.");
        }
    }
}

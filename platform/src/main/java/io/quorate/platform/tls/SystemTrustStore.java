package io.quorate.platform.tls;

import io.quorate.api.pem.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import org.jspecify.annotations.Nullable;

/**
 * Makes the operating system's CA certificates the JVM's default trust store in the bundled Java runtime.
 *
 * <p>{@code deploy/bundle} removes that runtime's own {@code cacerts}, which would be the build machine's, and registers
 * this provider, whose trust manager factory it makes the default. The file of certificates is therefore read only when a
 * TLS connection needs it.
 */
public final class SystemTrustStore extends Provider {
    /** Debian, Ubuntu and Arch; Red Hat and Fedora, in two places; SUSE; others. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    public SystemTrustStore() {
        super("QuorateSystemTrust", "1", "Reads CA certificates from a PEM file");
        putService(new Service(this, "TrustManagerFactory", getName(), Factory.class.getName(), null, null));
    }

    /** Returns the system's certificates, or null if there are none or the user has specified a trust store. */
    private static @Nullable KeyStore read() throws KeyStoreException {
        Optional<Path> file = Optional.ofNullable(System.getenv("SSL_CERT_FILE"))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .or(() ->
                        BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst())
                .filter(path -> Files.isRegularFile(path)
                        && Files.isReadable(path)
                        && path.toFile().length() > 0);
        if (file.isEmpty() || System.getProperty("javax.net.ssl.trustStore") != null) {
            return null;
        }
        try {
            return PemFile.read(file.get()).trustStore();
        } catch (GeneralSecurityException | IOException unusable) {
            throw new KeyStoreException("The CAs in " + file.get() + " cannot be read.", unusable);
        }
    }

    /** The JDK's factory with another default. The JDK instantiates it by its name. */
    public static final class Factory extends TrustManagerFactorySpi {
        private final TrustManagerFactory standard;

        public Factory() throws NoSuchAlgorithmException {
            standard = TrustManagerFactory.getInstance("PKIX");
        }

        @Override
        protected void engineInit(@Nullable KeyStore trusted) throws KeyStoreException {
            standard.init(trusted == null ? read() : trusted);
        }

        @Override
        protected void engineInit(ManagerFactoryParameters parameters) throws InvalidAlgorithmParameterException {
            standard.init(parameters);
        }

        @Override
        protected TrustManager[] engineGetTrustManagers() {
            return standard.getTrustManagers();
        }
    }
}

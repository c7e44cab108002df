package io.quorate.platform.tls;

import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate from PEM files, which are reloaded without a restart: a new connection triggers a background check of the
 * files, and later connections use the new certificate. Open connections are unaffected. Thread-safe.
 */
public final class CertificateFiles {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
    private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

    final Path location;
    private final Path chain;
    private final Path key;
    private final Optional<Path> ca;
    private final ClientAuth clients;
    private final TlsOptions options;
    private final RateLimit checks = new RateLimit(Duration.ofSeconds(1));
    private final RateLimit expiryWarnings = new RateLimit(Duration.ofDays(1));
    private List<FileTime> modifiedTimes;
    private volatile NodeCertificate certificate;

    private CertificateFiles(
            Path location, Path chain, Path key, Optional<Path> ca, ClientAuth clients, TlsOptions options)
            throws InvalidCertificateException {
        this.location = location;
        this.chain = chain;
        this.key = key;
        this.ca = ca;
        this.clients = clients;
        this.options = options;
        this.modifiedTimes = times();
        this.certificate = read();
        certificate.validityProblem(Instant.now()).ifPresent(this::warn);
        var _ = checks.tryAcquire();
        warnIfExpiring();
    }

    /** The files of TLS_DIR. Clients are always asked for a certificate, because it can identify a node or a user. */
    public static CertificateFiles in(Path directory, boolean clientsNeedCertificate)
            throws InvalidCertificateException {
        return new CertificateFiles(
                directory,
                directory.resolve(NodeCertificate.CHAIN_FILE),
                directory.resolve(NodeCertificate.KEY_FILE),
                Optional.of(directory.resolve(NodeCertificate.CA_FILE)),
                clientsNeedCertificate ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL,
                TlsOptions.DEFAULT);
    }

    /** A server certificate as Redis uses it: its subject has no meaning, and that of a client only by option. */
    public static CertificateFiles of(Path chain, Path key, Optional<Path> ca, ClientAuth clients, TlsOptions options)
            throws InvalidCertificateException {
        return new CertificateFiles(chain, chain, key, ca, clients, options);
    }

    /** A directory may lack the CA, unless clients need a certificate. */
    private NodeCertificate read() throws InvalidCertificateException {
        boolean needsCa = !isDirectory() || clients == ClientAuth.REQUIRE;
        return NodeCertificate.read(chain, key, ca.filter(file -> needsCa || Files.exists(file)), clients, options);
    }

    boolean isDirectory() {
        return !location.equals(chain);
    }

    boolean namesUsers() {
        return options.namesUsers();
    }

    /** The identity that the certificate gives to a node; empty if it is only for clients. */
    public Optional<Subject> nodeIdentity() {
        NodeCertificate now = certificate;
        return now.subject()
                .filter(subject -> isDirectory() && now.trust().isPresent() && subject.kind() != Subject.Kind.USER);
    }

    NodeCertificate current() {
        if (checks.tryAcquire()) {
            Thread.ofVirtual().name("certificate-reload").start(this::reload);
        }
        return certificate;
    }

    /** Logs a warning unless the certificate covers a host that the setting advertises. */
    void checkHost(String host, String setting) {
        if (!certificate.isFor(host)) {
            warn("is not valid for " + host
                    + ", which this node advertises to clients. Add the name with 'quorate cert ... --name',"
                    + " or set " + setting + " to a name in the certificate");
        }
    }

    private void warn(String problem) {
        LOG.warn("Clients will reject the certificate in {}: it {}.", location, problem);
    }

    Instant expiresAt() {
        return certificate.expiresAt();
    }

    Optional<Instant> expiresSoon() {
        return Optional.of(expiresAt()).filter(Instant.now().plus(EXPIRY_WARNING_PERIOD)::isAfter);
    }

    /** Reloads the files if they have changed. A partially written file is retried on its next change. */
    synchronized void reload() {
        List<FileTime> times = times();
        if (!times.equals(modifiedTimes)) {
            modifiedTimes = times;
            try {
                certificate = read();
                LOG.info("Reloaded the certificate in {}; it expires at {}", location, certificate.expiresAt());
                certificate.validityProblem(Instant.now()).ifPresent(this::warn);
            } catch (InvalidCertificateException unusable) {
                LOG.warn("Certificate reload failed; keeping the previous certificate. {}", unusable.getMessage());
            }
        }
        warnIfExpiring();
    }

    private void warnIfExpiring() {
        if (expiresSoon().isPresent() && expiryWarnings.tryAcquire()) {
            LOG.warn("The certificate in {} expires at {}. Renew it before then.", location, expiresAt());
        }
    }

    private List<FileTime> times() {
        return Stream.concat(Stream.of(chain, key), ca.stream())
                .map(CertificateFiles::time)
                .toList();
    }

    private static FileTime time(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException missing) {
            return FileTime.fromMillis(0);
        }
    }
}

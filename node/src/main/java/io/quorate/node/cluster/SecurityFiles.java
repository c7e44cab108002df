package io.quorate.node.cluster;

import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The security files of a cluster started with {@code up --secure}: a CA, one certificate per node, and the
 * administrator's token. Only the owner can read the secrets.
 */
public record SecurityFiles(Path root) {
    /** The user that the stored token belongs to. */
    public static final String ADMINISTRATOR = "admin";

    private static final Duration CA_VALIDITY = Duration.ofDays(3_650);

    /** Some browsers reject certificates with a longer validity. */
    private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(730);

    public SecurityFiles {
        root = root.toAbsolutePath().normalize();
    }

    public Path caCertificate() {
        return root.resolve("ca.crt");
    }

    /** The credentials file for commands. */
    public Path credentials() {
        return root.resolve("credentials");
    }

    /** The same token as an HTTP header, for curl. */
    public Path header() {
        return root.resolve("authorization");
    }

    /** Whether setup is complete: the cluster requires authentication and the administrator has a token. */
    public boolean isAuthenticationRequired() {
        return Files.exists(credentials());
    }

    /**
     * Creates the CA if necessary, and a certificate for each node that needs one.
     *
     * @param reissue whether to replace all certificates because the host names have changed
     */
    void issueCertificates(ClusterPlan plan, boolean reissue) throws CommandFailedException {
        boolean all = reissue || !Files.exists(caCertificate());
        List<String> missing = plan.ids().stream()
                .filter(node -> all || !hasFreshCertificate(node))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        PemDirectory pem = new PemDirectory(root);
        try {
            if (!Files.exists(caCertificate())) {
                pem.write(CertificateAuthority.create("Quorate", CA_VALIDITY));
            }
            CertificateAuthority issuer = pem.authority();
            for (String node : missing) {
                Subject subject = new Subject(
                        ClusterPlan.role(node).hasWorker() ? Subject.Kind.WORKER : Subject.Kind.CONTROLLER, node);
                new PemDirectory(tls(node))
                        .write(issuer, issuer.issue(subject, plan.hostNames(), CERTIFICATE_VALIDITY));
            }
        } catch (InvalidCertificateException | GeneralSecurityException e) {
            throw new CommandFailedException("Cannot create certificates: " + e.getMessage());
        }
    }

    private Path tls(String node) {
        return NodeFiles.tls(new ClusterDirectory(root).node(node).data());
    }

    /** Issuing certificates takes a fifth of the startup time, so they are reused for half of their validity. */
    private boolean hasFreshCertificate(String node) {
        try {
            Instant issued =
                    Files.getLastModifiedTime(tls(node).resolve("tls.crt")).toInstant();
            return issued.plus(CERTIFICATE_VALIDITY.dividedBy(2)).isAfter(Instant.now());
        } catch (IOException none) {
            return false;
        }
    }

    /** Returns a client configuration that trusts the CA and uses the administrator's token once it exists. */
    public ConnectionSecurity connectionSecurity() throws CommandFailedException {
        Path file = isAuthenticationRequired() ? credentials() : pendingCredentials();
        return ConnectionSecurity.of(
                Optional.of(CaCertificates.trusted(caCertificate())),
                Files.exists(file) ? Optional.of(CredentialsFile.read(file).credentials()) : Optional.empty(),
                List.of());
    }

    /** Holds the token until authentication is required, so that an interrupted setup can be resumed. */
    private Path pendingCredentials() {
        return root.resolve("credentials.new");
    }

    void saveToken(String token) throws IOException {
        ClusterDirectory.writeSecret(header(), "Authorization: Bearer " + token + "\n");
        ClusterDirectory.writeSecret(pendingCredentials(), "token=" + token + "\n");
    }

    void markAuthenticationRequired() throws IOException {
        Files.move(pendingCredentials(), credentials(), StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(root);
    }
}

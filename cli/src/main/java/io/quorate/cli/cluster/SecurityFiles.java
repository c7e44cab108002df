package io.quorate.cli.cluster;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.CredentialsFile;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.server.files.Directories;
import io.quorate.server.tls.CertificateAuthority;
import io.quorate.server.tls.InvalidCertificateException;
import io.quorate.server.tls.PemDirectory;
import io.quorate.server.tls.Subject;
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
 * What a secure cluster has in its folder: an authority, a certificate for each part, and a token of its administrator. Only
 * the owner can read what is secret.
 */
public record SecurityFiles(Path root) {
    /** The user whom a token in the folder is of. */
    public static final String ADMINISTRATOR = "admin";

    private static final Duration CA_VALIDITY = Duration.ofDays(3_650);

    /** Some browsers refuse those that last longer. */
    private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(730);

    public SecurityFiles {
        root = root.toAbsolutePath().normalize();
    }

    /** The certificate of the authority, which clients are to trust. */
    public Path caCertificate() {
        return root.resolve("ca.crt");
    }

    /** What verbs sign in with. */
    public Path credentials() {
        return root.resolve("credentials");
    }

    /** The same as a header of HTTP, for curl. */
    public Path header() {
        return root.resolve("authorization");
    }

    /** Whether the cluster asks everybody to sign in, and an administrator can. */
    public boolean isAuthenticationRequired() {
        return Files.exists(credentials());
    }

    /**
     * Makes an authority at first, and certificates for the parts that lack one.
     *
     * @param reissue whether all are to have new ones, as they come under other names
     */
    void issueCertificates(ClusterPlan plan, boolean reissue) throws CommandFailedException {
        boolean all = reissue || !Files.exists(caCertificate());
        List<NodePlan> missing = plan.nodes().stream()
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
            for (NodePlan node : missing) {
                Subject subject =
                        new Subject(node.isWorker() ? Subject.Kind.WORKER : Subject.Kind.CONTROLLER, node.id());
                new PemDirectory(tls(node))
                        .write(issuer, issuer.issue(subject, plan.hostNames(), CERTIFICATE_VALIDITY));
            }
        } catch (InvalidCertificateException | GeneralSecurityException e) {
            throw new CommandFailedException("No certificates can be made: " + e.getMessage());
        }
    }

    private Path tls(NodePlan node) {
        return NodeDirectory.tls(new ClusterDirectory(root).node(node.id()).data());
    }

    /** Making certificates takes a fifth of a start, so they serve for half of their life. */
    private boolean hasFreshCertificate(NodePlan node) {
        try {
            Instant issued =
                    Files.getLastModifiedTime(tls(node).resolve("tls.crt")).toInstant();
            return issued.plus(CERTIFICATE_VALIDITY.dividedBy(2)).isAfter(Instant.now());
        } catch (IOException none) {
            return false;
        }
    }

    /** Trusts the authority, and signs in once there is somebody to sign in as. */
    ConnectionSecurity trust() throws CommandFailedException {
        Path file = isAuthenticationRequired() ? credentials() : pendingCredentials();
        return ConnectionSecurity.of(
                Optional.of(CaCertificates.trusted(caCertificate())),
                Files.exists(file) ? Optional.of(CredentialsFile.read(file).credentials()) : Optional.empty(),
                List.of());
    }

    /** Has the name of the credentials only when they are needed, so that a start can tell what is left to do. */
    private Path pendingCredentials() {
        return root.resolve("credentials.new");
    }

    /** Keeps a token for the owner of the folder. */
    void saveToken(String token) throws IOException {
        ClusterDirectory.writeSecret(header(), "Authorization: Bearer " + token + "\n");
        ClusterDirectory.writeSecret(pendingCredentials(), "token=" + token + "\n");
    }

    /** Notes that the cluster is shut. */
    void markAuthenticationRequired() throws IOException {
        Files.move(pendingCredentials(), credentials(), StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(root);
    }
}

package io.quorate.cli.cluster;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.SignIn;
import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import io.quorate.server.files.Folders;
import io.quorate.server.tls.CertificateRefusedException;
import io.quorate.server.tls.Issuer;
import io.quorate.server.tls.PemFolder;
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
public record SecureFolder(Path root) {
    /** The user whom a token in the folder is of. */
    public static final String ADMINISTRATOR = "admin";

    private static final Duration LIFE_OF_AUTHORITY = Duration.ofDays(3_650);

    /** Some browsers refuse those that last longer. */
    private static final Duration LIFE_OF_CERTIFICATE = Duration.ofDays(730);

    public SecureFolder {
        root = root.toAbsolutePath().normalize();
    }

    /** The certificate of the authority, which clients are to trust. */
    public Path authority() {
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
    public boolean isShut() {
        return Files.exists(credentials());
    }

    /**
     * Makes an authority at first, and certificates for the parts that lack one.
     *
     * @param anew whether all are to have new ones, as they come under other names
     */
    void certify(ClusterPlan plan, boolean anew) throws CommandRefusedException {
        boolean all = anew || !Files.exists(authority());
        List<PartPlan> lacking =
                plan.parts().stream().filter(part -> all || !isCertified(part)).toList();
        if (lacking.isEmpty()) {
            return;
        }
        PemFolder own = new PemFolder(root);
        try {
            if (!Files.exists(authority())) {
                own.write(Issuer.create("Quorate", LIFE_OF_AUTHORITY));
            }
            Issuer issuer = own.authority();
            for (PartPlan part : lacking) {
                Subject whom = new Subject(part.isWorker() ? Subject.Kind.WORKER : Subject.Kind.CONTROLLER, part.id());
                new PemFolder(tls(part)).write(issuer, issuer.issue(whom, plan.names(), LIFE_OF_CERTIFICATE));
            }
        } catch (CertificateRefusedException | GeneralSecurityException e) {
            throw new CommandRefusedException("No certificates can be made: " + e.getMessage());
        }
    }

    private Path tls(PartPlan part) {
        return PartFolder.tls(new ClusterFolder(root).part(part.id()).data());
    }

    /** Making certificates takes a fifth of a start, so they serve for half of their life. */
    private boolean isCertified(PartPlan part) {
        try {
            Instant made =
                    Files.getLastModifiedTime(tls(part).resolve("tls.crt")).toInstant();
            return made.plus(LIFE_OF_CERTIFICATE.dividedBy(2)).isAfter(Instant.now());
        } catch (IOException none) {
            return false;
        }
    }

    /** Trusts the authority, and signs in once there is somebody to sign in as. */
    Trust trust() throws CommandRefusedException {
        Path file = isShut() ? credentials() : early();
        return Trust.of(
                Optional.of(Authority.trusted(authority())),
                Files.exists(file) ? Optional.of(SignIn.in(file).credentials()) : Optional.empty(),
                List.of());
    }

    /** Has the name of the credentials only when they are needed, so that a start can tell what is left to do. */
    private Path early() {
        return root.resolve("credentials.new");
    }

    /** Keeps a token for the owner of the folder. */
    void keep(String token) throws IOException {
        ClusterFolder.writeSecret(header(), "Authorization: Bearer " + token + "\n");
        ClusterFolder.writeSecret(early(), "token=" + token + "\n");
    }

    /** Notes that the cluster is shut. */
    void keepShut() throws IOException {
        Files.move(early(), credentials(), StandardCopyOption.ATOMIC_MOVE);
        Folders.sync(root);
    }
}

package io.quorate.server.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Folders with certificates of one authority. */
public final class TestCertificates {
    private static final Duration LIFE = Duration.ofDays(60);

    private final Path root;
    private final CertificateAuthority authority;

    public TestCertificates(Path root) {
        this.root = root;
        try {
            this.authority = CertificateAuthority.create("Test", LIFE);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A new folder with the certificate of a part. */
    public Path directory(Subject whom) {
        return directory(whom, authority);
    }

    private Path directory(Subject whom, CertificateAuthority signer) {
        try {
            Path directory = Files.createTempDirectory(root, whom.name());
            new PemDirectory(directory).write(authority, signer.issue(whom, List.of("localhost", "127.0.0.1"), LIFE));
            return directory;
        } catch (IOException | GeneralSecurityException | InvalidCertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A part with a certificate of its own. */
    public NodeTls encryption(Subject whom) {
        return encryption(whom, this);
    }

    /** A part that trusts this authority, and has a certificate of another one. */
    public NodeTls encryption(Subject whom, TestCertificates signer) {
        try {
            return NodeTls.with(directory(whom, signer.authority), Optional.empty());
        } catch (InvalidCertificateException e) {
            throw new IllegalStateException(e);
        }
    }
}

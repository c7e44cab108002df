package io.quorate.platform.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Issues test certificates from one CA. */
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

    /** Creates a directory with a certificate for the subject. */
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

    public NodeTls encryption(Subject whom) {
        return encryption(whom, this);
    }

    /** Returns TLS state that trusts this CA but presents a certificate from the signer's CA. */
    public NodeTls encryption(Subject whom, TestCertificates signer) {
        try {
            return NodeTls.with(directory(whom, signer.authority), Optional.empty());
        } catch (InvalidCertificateException e) {
            throw new IllegalStateException(e);
        }
    }
}

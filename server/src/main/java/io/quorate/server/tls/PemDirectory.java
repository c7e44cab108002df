package io.quorate.server.tls;

import io.quorate.server.files.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** A folder for certificates and their keys in PEM; only its owner can read the keys. */
public record PemDirectory(Path path) {
    private static final String CA = "ca";
    private static final String OWN = "tls";
    private static final int LINE_CHARS = 64;

    /** Writes a new authority: {@code ca.crt}, which others trust, and {@code ca.key}, which signs. */
    public void write(CertificateAuthority authority) throws InvalidCertificateException {
        write(CA, authority.certificate(), authority.key());
    }

    /** Reads the authority. */
    public CertificateAuthority authority() throws InvalidCertificateException {
        return new CertificateAuthority(
                PemFiles.certificates(path.resolve(CA + ".crt")).getFirst(),
                PemFiles.privateKey(path.resolve(CA + ".key")));
    }

    /**
     * Writes what a process or a user needs, replacing what is there: {@code ca.crt}, {@code tls.key} and
     * {@code tls.crt}.
     */
    public void write(CertificateAuthority authority, CertificateAuthority.Issued issued)
            throws InvalidCertificateException {
        write(CA + ".crt", authority.certificate());
        write(OWN, issued.certificate(), issued.key());
    }

    /** Refuses if there is an authority already. */
    public void requireNoCa() throws InvalidCertificateException {
        requireAbsent(CA + ".key", "whoever trusts it would trust nobody any more. Name another folder.");
    }

    /** Refuses if there is a certificate already. */
    public void requireNoCertificate(String advice) throws InvalidCertificateException {
        requireAbsent(OWN + ".key", advice);
    }

    private void requireAbsent(String name, String advice) throws InvalidCertificateException {
        if (Files.exists(path.resolve(name))) {
            throw new InvalidCertificateException(path.resolve(name) + " exists already: " + advice);
        }
    }

    /** Writes both files, the key first: who looks for a new certificate finds its key. */
    private void write(String name, X509Certificate certificate, PrivateKey key) throws InvalidCertificateException {
        write(name + ".key", pem("PRIVATE KEY", key.getEncoded()), "rw-------");
        write(name + ".crt", certificate);
    }

    private void write(String file, X509Certificate certificate) throws InvalidCertificateException {
        try {
            write(file, pem("CERTIFICATE", certificate.getEncoded()), "rw-r--r--");
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was just made has no encoding", e);
        }
    }

    private void write(String file, String text, String permissions) throws InvalidCertificateException {
        try {
            Directories.create(path);
            Path fresh = Files.createTempFile(path, file, ".new", Directories.permissions(permissions));
            Files.writeString(fresh, text);
            try (FileChannel written = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(fresh, path.resolve(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Directories.sync(path);
        } catch (IOException e) {
            throw new InvalidCertificateException(
                    "Cannot write " + path.resolve(file) + " (" + e.getMessage() + "): name a folder that is yours.");
        }
    }

    private static String pem(String what, byte[] encoded) {
        String body = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(encoded);
        return "-----BEGIN " + what + "-----\n" + body + "\n-----END " + what + "-----\n";
    }
}

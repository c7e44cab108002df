package io.quorate.platform.tls;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** A directory of PEM certificates and keys. Only the owner can read the keys. */
public record PemDirectory(Path path) {
    private static final String CA = "ca";
    private static final String OWN = "tls";
    private static final int LINE_CHARS = 64;

    /** Writes a new CA as {@code ca.crt} and {@code ca.key}. */
    public void write(CertificateAuthority authority) throws InvalidCertificateException {
        write(CA, authority.certificate(), authority.key());
    }

    public CertificateAuthority authority() throws InvalidCertificateException {
        return new CertificateAuthority(
                PemFiles.certificates(path.resolve(CA + ".crt")).getFirst(),
                PemFiles.privateKey(path.resolve(CA + ".key")));
    }

    /** Writes {@code ca.crt}, {@code tls.key} and {@code tls.crt} for a node or a user, replacing existing files. */
    public void write(CertificateAuthority authority, CertificateAuthority.Issued issued)
            throws InvalidCertificateException {
        write(CA + ".crt", authority.certificate());
        write(OWN, issued.certificate(), issued.key());
    }

    public void requireNoCa() throws InvalidCertificateException {
        requireAbsent(
                CA + ".key",
                "replacing the CA would invalidate every certificate that it issued. Choose another directory.");
    }

    public void requireNoCertificate(String advice) throws InvalidCertificateException {
        requireAbsent(OWN + ".key", advice);
    }

    private void requireAbsent(String name, String advice) throws InvalidCertificateException {
        if (Files.exists(path.resolve(name))) {
            throw new InvalidCertificateException(path.resolve(name) + " already exists: " + advice);
        }
    }

    /** Writes the key first, so that a node that sees the new certificate also finds its key. */
    private void write(String name, X509Certificate certificate, PrivateKey key) throws InvalidCertificateException {
        write(name + ".key", pem("PRIVATE KEY", key.getEncoded()), "rw-------");
        write(name + ".crt", certificate);
    }

    private void write(String file, X509Certificate certificate) throws InvalidCertificateException {
        try {
            write(file, pem("CERTIFICATE", certificate.getEncoded()), "rw-r--r--");
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a newly created certificate", e);
        }
    }

    private void write(String file, String text, String permissions) throws InvalidCertificateException {
        try {
            Directories.create(path);
            Path fresh = Files.createTempFile(path, file, ".new", Directories.permissions(permissions));
            DurableFiles.write(fresh, Bytes.utf8(text));
            DurableFiles.move(fresh, path.resolve(file));
            Directories.sync(path);
        } catch (IOException e) {
            throw new InvalidCertificateException(
                    "Cannot write " + path.resolve(file) + " (" + e.getMessage() + "). Choose a writable directory.");
        }
    }

    private static String pem(String what, byte[] encoded) {
        String body = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(encoded);
        return "-----BEGIN " + what + "-----\n" + body + "\n-----END " + what + "-----\n";
    }
}

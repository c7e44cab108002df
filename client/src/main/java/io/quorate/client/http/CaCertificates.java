package io.quorate.client.http;

import io.quorate.api.pem.PemFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/** Loads custom CA certificates, and explains TLS handshake failures. */
public final class CaCertificates {
    private CaCertificates() {}

    /**
     * Returns a TLS context that trusts the CA certificates in this PEM file.
     *
     * @throws IllegalArgumentException if the file cannot be read or contains no certificate
     */
    public static SSLContext trusted(Path file) {
        try {
            return UnderscoredHostVerifier.context(PemFile.read(file).trustStore());
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "The CA certificate " + file + " cannot be read; check the path", unreadable);
        } catch (CertificateException malformed) {
            throw new IllegalArgumentException(file + " " + malformed.getMessage(), malformed);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    /** Returns the cause of a handshake failure, with advice where possible. */
    public static String reason(SSLHandshakeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("No subject alternative") || message.contains("No name matching")) {
            return "its certificate is not valid for this host (" + message
                    + "). Add the host with 'quorate cert ... --name', or set the node's ADDRESS to a name in the"
                    + " certificate";
        }
        return message.contains("PKIX") ? "its certificate is not signed by a trusted CA" : message;
    }
}

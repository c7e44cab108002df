package io.quorate.client.http;

import io.quorate.api.pem.PemFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/** Trust in the certificates of an authority that the JVM does not know. */
public final class CaCertificates {
    private CaCertificates() {}

    /**
     * TLS that trusts the certificates in that file, in PEM, and those that they signed.
     *
     * @throws IllegalArgumentException with one line, when the file is not there or holds none
     */
    public static SSLContext trusted(Path file) {
        try {
            return UnderscoredHostTrustManager.context(PemFile.read(file).trustStore());
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "The authority's certificate " + file + " cannot be read: name a file that is there", unreadable);
        } catch (CertificateException malformed) {
            throw new IllegalArgumentException(file + " " + malformed.getMessage(), malformed);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no TLS", e);
        }
    }

    /** Why TLS did not begin, in words for who has to change that. */
    public static String reason(SSLHandshakeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("No subject alternative") || message.contains("No name matching")) {
            return "its certificate is not for this host (" + message
                    + "). Add the host with 'quorate cert ... --name', or set the node's ADDRESS to a name in the"
                    + " certificate";
        }
        return message.contains("PKIX") ? "its certificate is not from an authority that is trusted here" : message;
    }
}

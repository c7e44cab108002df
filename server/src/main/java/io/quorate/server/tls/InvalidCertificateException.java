package io.quorate.server.tls;

/** A certificate or key file is unusable. The message is one line that tells the operator what to change. */
public final class InvalidCertificateException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidCertificateException(String line) {
        super(line);
    }
}

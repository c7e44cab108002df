package io.quorate.server.tls;

/** The files of a certificate cannot be used; the message is one line that says what to change. */
public final class InvalidCertificateException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidCertificateException(String line) {
        super(line);
    }
}

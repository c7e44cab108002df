package io.quorate.platform.tls;

/** A certificate or key file is unusable. The message is one line that tells the operator what to change. */
public final class InvalidCertificateException extends Exception {
    InvalidCertificateException(String line) {
        super(line);
    }
}

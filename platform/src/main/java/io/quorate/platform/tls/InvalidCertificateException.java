package io.quorate.platform.tls;

import io.quorate.platform.failure.StartupException;

/** A certificate or key file is unusable. The message is one line that tells the operator what to change. */
public final class InvalidCertificateException extends StartupException {
    InvalidCertificateException(String line) {
        super(line);
    }
}

package io.quorate.cli.transfer;

/** A transfer that cannot begin as it was asked for; the message is one line that says what to do. */
public final class InvalidTransferException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidTransferException(String message) {
        super(message);
    }
}

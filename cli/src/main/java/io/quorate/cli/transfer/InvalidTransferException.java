package io.quorate.cli.transfer;

/** An import or export that cannot start as requested. The message is one line that says what to do. */
public final class InvalidTransferException extends Exception {
    public InvalidTransferException(String message) {
        super(message);
    }
}

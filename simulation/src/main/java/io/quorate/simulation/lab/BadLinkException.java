package io.quorate.simulation.lab;

/** Thrown for an invalid lab link. The message is shown to the user. */
public final class BadLinkException extends Exception {
    BadLinkException(String message) {
        super(message);
    }
}

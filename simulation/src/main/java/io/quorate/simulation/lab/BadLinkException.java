package io.quorate.simulation.lab;

/** A link that the lab does not play; the message tells a person why. */
public final class BadLinkException extends Exception {
    private static final long serialVersionUID = 1L;

    BadLinkException(String message) {
        super(message);
    }
}

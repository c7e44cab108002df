package io.quorate.server.config;

/** The settings are invalid. The message is one line that says what to change. */
public final class InvalidSettingsException extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidSettingsException(String message) {
        super(message);
    }
}

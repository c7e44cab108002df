package io.quorate.node.config;

/** The settings are invalid. The message is one line that says what to change. */
public final class InvalidSettingsException extends Exception {
    public InvalidSettingsException(String message) {
        super(message);
    }
}

package io.quorate.server.config;

/** Settings that nothing can be started with; the message is one line that says what to change. */
public final class InvalidSettingsException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * @param message what is wrong and what to do
     */
    public InvalidSettingsException(String message) {
        super(message);
    }
}

package io.quorate.node.config;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;

/** The settings are invalid. The message is one line that says what to change. */
public final class InvalidSettingsException extends CommandFailedException {
    public InvalidSettingsException(String message) {
        super(ExitCode.USAGE, message);
    }
}

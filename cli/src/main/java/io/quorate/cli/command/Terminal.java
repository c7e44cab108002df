package io.quorate.cli.command;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Detects whether output goes to a terminal. */
public final class Terminal {
    /** Clears the screen. */
    public static final String CLEAR = "\u001b[H\u001b[2J";

    private Terminal() {}

    public static boolean isStdout() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Falls back to checking stdout if the system does not expose the device of stderr. */
    public static boolean isStderr() {
        try {
            String device = Path.of("/dev/stderr").toRealPath().toString();
            return device.startsWith("/dev/pts/")
                    || device.startsWith("/dev/tty")
                    || (device.startsWith("/dev/fd/") && isStdout());
        } catch (IOException nothing) {
            return false;
        }
    }
}

package io.quorate.cli.command;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What a verb does for a person who watches it. */
public final class Terminal {
    private Terminal() {}

    /** Whether stdout is a terminal. */
    public static boolean isStdout() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Whether stderr is a terminal; where the system does not tell, whether stdout is. */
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

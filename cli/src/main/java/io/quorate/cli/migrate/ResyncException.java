package io.quorate.cli.migrate;

import java.io.IOException;

/** The stream cannot bring the target up to date, so a new snapshot is needed. The message is the reason, as a clause. */
final class ResyncException extends IOException {
    ResyncException(String message) {
        super(message);
    }
}

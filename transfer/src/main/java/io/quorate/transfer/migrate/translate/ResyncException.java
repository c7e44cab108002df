package io.quorate.transfer.migrate.translate;

import java.io.IOException;

/** The stream cannot bring the target up to date, so a new snapshot is needed. The message is the reason, as a clause. */
public final class ResyncException extends IOException {
    public ResyncException(String message) {
        super(message);
    }
}

package io.quorate.transfer.load;

import java.io.IOException;
import java.nio.file.Path;

/** Redis's files cannot be loaded. The message has the cause and the remedy, in whole sentences. */
final class LoadException extends IOException {
    /** A rewrite leaves a snapshot without commands. */
    static final String REWRITE = "start Redis on these files, run BGREWRITEAOF, and stop it once that has finished";

    /** RedisJSON cannot rewrite its keys as commands. */
    static final String REWRITE_AS_SNAPSHOT =
            "start Redis on these files with 'aof-use-rdb-preamble yes', run BGREWRITEAOF, and"
                    + " stop it once that has finished";

    static final String REMOVE = "start Redis on these files, rename or delete that key, run SAVE and, with append-only"
            + " files, BGREWRITEAOF, and stop it once that has finished";

    LoadException(String message) {
        super(message);
    }

    /** Both parts are clauses. */
    LoadException(Path file, String cause, String remedy) {
        super("Cannot load " + file + ": " + cause.replaceFirst("\\.$", "") + ". To continue, " + remedy + ".");
    }
}

package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import picocli.CommandLine.Parameters;

/** A command whose first argument is a key. */
abstract class SingleKeyCommand extends KeyClientCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    Bytes keyBytes() {
        return key.isEmpty() ? Bytes.EMPTY : database.storedKey(key);
    }
}

package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.QuorateClient;
import io.quorate.core.key.Key;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Parameters;

/** A command whose first argument is a key. */
abstract class SingleKeyCommand extends KeyClientCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    Bytes keyBytes() {
        return Bytes.utf8(key);
    }

    /** Returns the failure for a missing key, with the hint if it is in database 0. */
    RequestFailedException missing(QuorateClient client) {
        return database.keyHint(client, keyBytes())
                .map(hint -> RequestFailedException.notApplied(Problem.KEY_NOT_FOUND, hint))
                .orElseGet(() -> missing(keyBytes()));
    }

    static RequestFailedException missing(Bytes key) {
        return RequestFailedException.notApplied(
                Problem.KEY_NOT_FOUND, "Key '" + Key.printable(key) + "' does not exist.");
    }
}

package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.QuorateClient;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Parameters;

/** A command whose first argument is a key. */
abstract class SingleKeyCommand extends KeyClientCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    @Override
    String name() {
        return key;
    }

    Bytes keyBytes() {
        return Bytes.utf8(key);
    }

    /** Returns the failure, or in its place the hint that the key is in database 0. */
    RequestFailedException withHint(QuorateClient client, RequestFailedException failure) {
        return failure.is(Problem.KEY_NOT_FOUND)
                ? database.keyHint(client, keyBytes())
                        .map(hint -> RequestFailedException.notApplied(Problem.KEY_NOT_FOUND, hint))
                        .orElse(failure)
                : failure;
    }
}

package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.client.DeletePrefixResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate del-prefix}: deletes all keys with a prefix. */
@Command(
        name = "del-prefix",
        description = {
            "Deletes all keys of one database that have a prefix, and shows its progress.",
            "The deletion is not atomic: keys deleted before a failure stay deleted, and the command can"
                    + " be run again. With -o json, the outcome is then partly_applied, or unknown if some"
                    + " deletions are in doubt."
        })
public final class DeletePrefixCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "PREFIX", description = "The key prefix; \"\" for all keys of the database.")
    private String prefix = "";

    @Option(names = "--yes", description = "Confirms the deletion.")
    private boolean yes;

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Override
    protected void execute() throws CommandFailedException {
        if (!yes) {
            throw CommandFailedException.usage("This deletes every key of one database that starts with '" + prefix
                    + "'. Add --yes to confirm; 'quorate scan --count' shows how many there are.");
        }
        requireReachable();
        long deleted = 0;
        try (QuorateClient client = BulkClient.open(cluster, out::note)) {
            Optional<String> cursor = Optional.empty();
            do {
                switch (database.select(client).deletePrefix(Bytes.utf8(prefix), cursor)) {
                    case DeletePrefixResult.Deleted(long count, Optional<String> next) -> {
                        deleted += count;
                        cursor = next;
                    }
                    case DeletePrefixResult.NotApplied(Refusal why) -> throw RequestFailedException.of(why);
                    case DeletePrefixResult.Unknown(long count, Refusal why) -> {
                        deleted += count;
                        throw RequestFailedException.unknownOutcome(why);
                    }
                }
                if (cursor.isPresent()) {
                    out.note(deleted + " keys deleted so far");
                }
            } while (cursor.isPresent());
            if (deleted == 0) {
                database.prefixHint(client, prefix).ifPresent(out::note);
            }
        } catch (RequestFailedException failure) {
            if (deleted == 0) {
                throw failure;
            }
            throw stopped(deleted, failure);
        }
        out.print(deleted + " keys deleted", Map.of("deleted", deleted));
    }

    /** A wrong address fails immediately. Any other error is left to the first deletion, which retries. */
    private void requireReachable() throws CommandFailedException {
        try (AdminClient controllers = cluster.client()) {
            controllers.json("/map");
        } catch (RequestFailedException failure) {
            if (failure.isUnreachable()) {
                throw failure;
            }
        }
    }

    private CommandFailedException stopped(long deleted, RequestFailedException failure) {
        if (out.isJson()) {
            Map<String, Object> json = new LinkedHashMap<>(Map.of("deleted", deleted));
            json.putAll(failure.json());
            if (!failure.isUnknown()) {
                json.put("outcome", "partly_applied");
            }
            out.print("", json);
        }
        return new CommandFailedException(
                failure.exitCode(),
                deleted + " keys were deleted before this error: " + (failure.isUnknown() ? "Unknown outcome: " : "")
                        + Sentence.terminated(String.valueOf(failure.getMessage()))
                        + " Run the command again to continue.");
    }
}

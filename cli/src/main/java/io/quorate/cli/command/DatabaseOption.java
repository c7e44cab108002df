package io.quorate.cli.command;

import io.quorate.api.Bytes;
import io.quorate.client.ListOptions;
import io.quorate.client.ListingEndedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.RecordsResult;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.cluster.ClusterKeys;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --db} of a command that names keys. */
public final class DatabaseOption {
    private static final int MAX_NAME_CHARS = 128;

    @Option(
            names = "--db",
            paramLabel = "N",
            description = "The database, from 0 to 255. Redis clients start in 0. Default: the sharded database.")
    private @Nullable Integer number;

    /** Returns the number, if the option is given. */
    public Optional<Integer> number() throws CommandFailedException {
        if (number != null && !Numbering.isValid(number)) {
            throw CommandFailedException.usage("--db must be from 0 to 255, not " + number + ".");
        }
        return Optional.ofNullable(number);
    }

    /** Returns the query parameter, with its ampersand. */
    public String parameter() throws CommandFailedException {
        return number().map(given -> "&db=" + given).orElse("");
    }

    /** Returns the client of the database, after checking a key or a prefix. */
    public QuorateClient select(QuorateClient client, String name) throws CommandFailedException {
        check(name, new ClusterKeys(client)::numbering);
        return number().map(client::database).orElse(client);
    }

    /** Rejects a key or a prefix that spells out another database. Only for such a one does it ask the cluster. */
    public void check(String name, AdminClient.Call<Numbering> cluster) throws CommandFailedException {
        if (Database.SHARDED.isForeign(Bytes.utf8(name))) {
            prefix(number(), name, cluster.run());
        }
    }

    /** Returns the keys with a prefix in a database, which by default is the sharded one. */
    public static KeyPrefix prefix(Optional<Integer> number, String prefix, Numbering numbering)
            throws CommandFailedException {
        Database database = number.map(numbering::database).orElse(Database.SHARDED);
        Optional<String> misspelling = numbering.misspelling(database, Bytes.utf8(prefix), "--db %d");
        if (misspelling.isPresent()) {
            throw CommandFailedException.usage("A" + misspelling.get().substring(1) + ".");
        }
        return KeyPrefix.of(database, Bytes.utf8(prefix));
    }

    /** The same for a command that covers all databases unless it has a number or a prefix. */
    public static KeyPrefix scope(Optional<Integer> number, String prefix, Numbering numbering)
            throws CommandFailedException {
        return number.isEmpty() && prefix.isEmpty() ? KeyPrefix.ALL : prefix(number, prefix, numbering);
    }

    /** Returns the hint for a key that is missing, if no database was given and the user finds it in database 0. */
    public Optional<String> keyHint(QuorateClient client, Bytes key) {
        return (number == null ? otherThanZero(client) : Optional.<Integer>empty())
                .filter(_ -> client.database(0).getRecords(List.of(key)) instanceof RecordsResult.Records found
                        && found.records().getFirst().isPresent())
                .map(sharded -> "Key '" + KeyText.printable(key, MAX_NAME_CHARS) + "' does not exist in database "
                        + sharded + ", but it does in database 0. Add --db 0.");
    }

    /** The same for a prefix. It checks that the sharded database has no such key. */
    public Optional<String> prefixHint(QuorateClient client, String prefix) {
        return number == null ? hint(client, prefix) : Optional.empty();
    }

    /** Like {@link #prefixHint}, without the option. */
    public static Optional<String> hint(QuorateClient client, String prefix) {
        ListOptions first = ListOptions.of(prefix).pageSize(1);
        try {
            return otherThanZero(client)
                    .filter(_ -> client.database(0).list(first).iterator().hasNext()
                            && !client.list(first).iterator().hasNext())
                    .map(sharded -> "No key in database " + sharded + " has the prefix '" + prefix
                            + "', but some in database 0 do. Add --db 0.");
        } catch (ListingEndedException unknown) {
            return Optional.empty();
        }
    }

    /** Returns the number of the sharded database, unless that is 0 or unknown. */
    private static Optional<Integer> otherThanZero(QuorateClient client) {
        try {
            return Optional.of(client.shardedDatabase()).filter(sharded -> sharded != 0);
        } catch (QuorateException unknown) {
            return Optional.empty();
        }
    }
}

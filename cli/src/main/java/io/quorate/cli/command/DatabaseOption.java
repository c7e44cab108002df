package io.quorate.cli.command;

import io.quorate.api.Bytes;
import io.quorate.client.ListOptions;
import io.quorate.client.ListingEndedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --db} of a command that names keys. */
public final class DatabaseOption {
    @Option(
            names = "--db",
            paramLabel = "N",
            converter = Parser.class,
            description = "The database, from 0 to 255. Redis clients start in 0. Default: the sharded database.")
    private @Nullable Integer number;

    /** Parses the number of a database in any option or argument. */
    public static final class Parser implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("\\d{1,9}") || !Numbering.isValid(Integer.parseInt(text))) {
                throw new TypeConversionException("a database must be from 0 to 255, not " + text);
            }
            return Integer.valueOf(text);
        }
    }

    /** Returns the number, if the option is given. */
    public Optional<Integer> number() {
        return Optional.ofNullable(number);
    }

    /** Returns the query parameter, with its ampersand. */
    public String parameter() {
        return number == null ? "" : "&db=" + number;
    }

    /** Returns the client of the database. */
    public QuorateClient select(QuorateClient client) {
        return number == null ? client : client.database(number);
    }

    /** Returns the database of a name or a prefix, which by default is the sharded one, unless the name spells out another. */
    public static Database of(Optional<Integer> number, Bytes name, Numbering numbering) throws CommandFailedException {
        if (!Numbering.isValid(number.orElse(0))) {
            throw CommandFailedException.usage("--db must name a database from 0 to 255.");
        }
        Database database = number.map(numbering::database).orElse(Database.SHARDED);
        Optional<String> misspelling = numbering.misspelling(database, name, "--db %d");
        if (misspelling.isPresent()) {
            throw CommandFailedException.usage("A" + misspelling.get().substring(1) + ".");
        }
        return database;
    }

    /** Returns the keys of a transfer, which covers all databases unless it has a number or a prefix. */
    public static KeyPrefix scope(Optional<Integer> number, String prefix, Numbering numbering)
            throws CommandFailedException {
        Bytes name = Bytes.utf8(prefix);
        return number.isEmpty() && name.isEmpty() ? KeyPrefix.ALL : KeyPrefix.of(of(number, name, numbering), name);
    }

    /** Returns a sentence for each database that gets another number in a transfer from sharded to sharded. */
    public static List<String> renumbered(String verb, KeyPrefix scope, Numbering source, Numbering target) {
        return (scope.spansDatabases() ? Database.ALL : List.of(scope.database()))
                .stream()
                        .filter(each -> source.number(each) != target.number(each))
                        .map(each -> "Database " + source.number(each) + " is " + verb + " to database "
                                + target.number(each)
                                + ", because the sharded databases of the two clusters have different numbers.")
                        .toList();
    }

    /** Returns the hint for a key that is missing, if no database was given and the user finds it in database 0. */
    public Optional<String> keyHint(QuorateClient client, Bytes key) {
        return shardedIfOnlyInZero(
                        client,
                        each -> each.getRecords(List.of(key))
                                .orThrow()
                                .getFirst()
                                .isPresent())
                .map(sharded -> "Key '" + Key.printable(key) + "' does not exist in database " + sharded
                        + ", but it does in database 0. Add --db 0.");
    }

    /** The same for a prefix. */
    public Optional<String> prefixHint(QuorateClient client, String prefix) {
        ListOptions first = ListOptions.of(prefix).pageSize(1);
        return shardedIfOnlyInZero(client, each -> each.list(first).iterator().hasNext())
                .map(sharded -> prefix.isEmpty()
                        ? "Database " + sharded + " has no keys, but database 0 has some. Add --db 0."
                        : "No key in database " + sharded + " has the prefix '" + prefix
                                + "', but some in database 0 do. Add --db 0.");
    }

    private Optional<Integer> shardedIfOnlyInZero(QuorateClient client, Predicate<QuorateClient> hasIt) {
        try {
            int sharded = number == null ? client.shardedDatabase() : 0;
            return Optional.of(sharded)
                    .filter(_ -> sharded != 0 && hasIt.test(client.database(0)) && !hasIt.test(client));
        } catch (QuorateException | ListingEndedException unknown) {
            return Optional.empty();
        }
    }
}

package io.quorate.transfer.index;

import static io.quorate.transfer.redis.Resp.arguments;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes and drops indexes with the commands of the Redis protocol, so the target checks each definition and
 * permission itself. What it refuses is named in a warning, and stops nothing. Repeating a call changes nothing. Not thread-safe.
 */
public final class IndexCopier {
    /** What RediSearch propagates, apart from commands on keys. Redis 8 prepends the underscore. */
    private static final Pattern PROPAGATED =
            Pattern.compile("_?FT\\._?((?:CREATE|ALTER|DROP|ALIAS|RESTORE|SYN|DICT)[A-Z]*?)(?:IFN?X)?");

    /** The errors, by command, that mean that it has had its effect. */
    private static final Map<String, String> HARMLESS = Map.of(
            "FT.ALTER", "Duplicate field", "FT.DROPINDEX", "Unknown Index name", "FT.ALIASDEL", "Alias does not exist");

    private final Warnings warnings;

    /** What {@link #follow} has last copied, by database. */
    private final Map<Integer, IndexCatalog> followed = new HashMap<>();

    public IndexCopier(Warnings warnings) {
        this.warnings = warnings;
    }

    /** Returns the command of a client for one that a replication stream or an append-only file has; empty if it is not about indexes. */
    public static Optional<Arguments> ofPropagated(Arguments command) {
        String name = command.keyword(0);
        Matcher matcher = name.contains("FT.") && command.count() > 1 ? PROPAGATED.matcher(name) : null;
        if (matcher == null || !matcher.matches()) {
            return Optional.empty();
        }
        // The keys that a drop deletes are propagated as DEL.
        return Optional.of(
                matcher.group(1).startsWith("DROP")
                        ? arguments("FT.DROPINDEX", command.at(1))
                        : arguments("FT." + matcher.group(1).replace("ALIASADD", "ALIASUPDATE"), command.from(1)));
    }

    /** Returns why Quorate refuses an {@code FT.CREATE}. */
    public static Optional<String> obstacle(Arguments create) {
        try {
            IndexDefinition.parse(create);
            return Optional.empty();
        } catch (CommandException refused) {
            return Optional.of(text(refused.getMessage()));
        }
    }

    /** Whether the next {@link #follow} has anything to do. */
    public boolean hasChanged(int database, IndexCatalog wanted) {
        return !wanted.equals(followed.getOrDefault(database, IndexCatalog.empty()));
    }

    /** Copies the indexes of a database, and drops those that have disappeared since the last call. The servers must have selected it. */
    public void follow(int database, IndexCatalog wanted, List<RespClient> servers)
            throws IOException, CommandFailedException {
        IndexCatalog previous = followed.getOrDefault(database, IndexCatalog.empty());
        List<Arguments> commands = Stream.of(
                        previous.aliases().keySet().stream()
                                .filter(name -> !wanted.aliases().containsKey(name))
                                .map(name -> arguments("FT.ALIASDEL", name)),
                        previous.definitions().keySet().stream()
                                .filter(name -> !wanted.definitions().containsKey(name))
                                .map(name -> arguments("FT.DROPINDEX", name)),
                        wanted.commands().stream().filter(command -> !isAmong(command, previous)))
                .flatMap(each -> each)
                .toList();
        for (RespClient server : servers) {
            apply(server, commands, true);
        }
        followed.put(database, wanted);
    }

    private static boolean isAmong(Arguments command, IndexCatalog catalog) {
        return Objects.equals(command, catalog.definitions().get(command.at(1)));
    }

    /**
     * Runs commands in the selected database.
     *
     * @param replaces whether an index or alias of the same name is replaced if it differs
     */
    public void apply(RespClient server, List<Arguments> commands, boolean replaces)
            throws IOException, CommandFailedException {
        IndexCatalog present = ServerIndexes.read(server, _ -> {});
        for (Arguments command : commands) {
            Bytes name = command.at(1);
            switch (command.keyword(0)) {
                case "FT.CREATE" ->
                    create(server, command, present.definitions().get(name), replaces);
                case "FT.ALIASADD" -> {
                    if (replaces
                            || !Objects.equals(command.at(2), present.aliases().get(name))) {
                        run(server, replaces ? arguments("FT.ALIASUPDATE", command.from(1)) : command);
                    }
                }
                default -> run(server, command);
            }
        }
    }

    private void create(RespClient server, Arguments create, @Nullable Arguments present, boolean replaces)
            throws IOException, CommandFailedException {
        Optional<String> obstacle = obstacle(create);
        if (obstacle.isPresent()) {
            refused(create, obstacle.get());
        } else if (present == null) {
            run(server, create);
        } else if (!isEquivalent(create, present) && !replaces) {
            warnings.warn(warning(create, "the target has another index of this name"));
        } else if (!isEquivalent(create, present) && run(server, arguments("FT.DROPINDEX", create.at(1)))) {
            warnings.note("Replacing the search index '" + Errors.abbreviate(create.at(1))
                    + "', which has another definition in the target.");
            run(server, create);
        }
    }

    private static boolean isEquivalent(Arguments one, Arguments other) {
        try {
            return IndexDefinition.parse(one).equals(IndexDefinition.parse(other));
        } catch (CommandException refused) {
            return false;
        }
    }

    private boolean run(RespClient server, Arguments command) throws IOException {
        Optional<String> error = error(server, server.attempt(command.argv()));
        error.ifPresent(reason -> refused(command, reason));
        return error.isEmpty();
    }

    /** Returns the error that a reply is, but throws if a retry may fix it. */
    static Optional<String> error(RespClient server, Reply reply) throws UnavailableException {
        try {
            server.checked(reply);
            return Optional.empty();
        } catch (CommandFailedException permanent) {
            return Optional.of(text(reply));
        }
    }

    /** Warns that the target has refused a command, unless that loses nothing. */
    public void refused(Arguments command, String error) {
        String harmless = HARMLESS.get(command.keyword(0));
        if (harmless == null || !error.contains(harmless)) {
            warnings.lose(warning(command, error));
        }
    }

    static String warning(Arguments command, String error) {
        String subject = switch (command.keyword(0)) {
            case "FT.CREATE" -> "the search index";
            case "FT.ALIASADD", "FT.ALIASUPDATE" -> "the alias";
            default -> command.keyword(0) + " of";
        };
        return Printable.of("Warning: " + subject + " '" + Errors.abbreviate(command.at(1)) + "' is not copied: "
                + Sentence.terminated(error.replaceFirst("^ERR ", "").replaceFirst("(?s), with args beginning.*", "")));
    }
}

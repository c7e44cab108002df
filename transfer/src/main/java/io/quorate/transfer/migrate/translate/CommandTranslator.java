package io.quorate.transfer.migrate.translate;

import static io.quorate.transfer.migrate.translate.CommandEffect.indexOf;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.migrate.translate.Operation.Mode;
import io.quorate.transfer.redis.Resp;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides what each command of a replication stream does to the target. It performs no I/O. */
public final class CommandTranslator {
    /** These have a relative TTL in a form that no known release propagates, hide TTLs in a payload, or read keys that they do not name. */
    private static final Set<String> NOT_REPLAYABLE =
            Set.of("GETEX", "HEXPIRE", "HPEXPIRE", "HGETEX", "RESTORE", "SORT");

    private static final Set<String> SLOT_MOVES = Set.of("RESTORE-ASKING", "CLUSTER", "TRIMSLOTS");

    /** Returns the target of a source's database; empty if it is left out. */
    public interface Mapping {
        Optional<Database> targetOf(int database) throws CommandFailedException;
    }

    private final Mapping mapping;
    private final Partitioning partitioning;
    private final KeyHistory history;

    public CommandTranslator(Mapping mapping, Partitioning partitioning, KeyHistory history) {
        this.mapping = mapping;
        this.partitioning = partitioning;
        this.history = history;
    }

    /** Returns one operation, or any number of idempotent ones. */
    public List<Operation> translate(int selected, Arguments command) throws ResyncException, CommandFailedException {
        String name = command.keyword(0);
        if (CommandEffect.NONE.contains(name)) {
            return List.of();
        }
        Optional<Database> database = mapping.targetOf(selected);
        if (SLOT_MOVES.contains(name)) {
            throw new ResyncException("slots have moved between shards");
        }
        if (name.equals("FLUSHALL")
                || (name.equals("FLUSHDB") && database.isPresent())
                || (name.equals("SWAPDB")
                        && (targetOf(command.at(1)).isPresent()
                                || targetOf(command.at(2)).isPresent()))) {
            throw new ResyncException("the source ran " + name);
        }
        if (name.startsWith("EVAL")) {
            throw new CommandFailedException(
                    "The source replicates scripts instead of their effects. Set lua-replicate-commands to yes there, and run the migration with --resync.");
        }
        if (name.equals("MOVE")) {
            return Stream.concat(
                            invalidate(database, command.at(1)), invalidate(targetOf(command.at(2)), command.at(1)))
                    .toList();
        }
        if (name.equals("COPY")) {
            int option = indexOf(command, "DB", 3);
            return invalidate(option < 0 ? database : targetOf(command.at(option + 1)), command.at(2))
                    .toList();
        }
        Optional<Arguments> plain =
                database.isEmpty() || name.equals("SWAPDB") ? Optional.empty() : CommandEffect.of(command);
        return plain.isEmpty() ? List.of() : onKeys(database.orElseThrow(), plain.get());
    }

    private List<Operation> onKeys(Database database, Arguments command) throws CommandFailedException {
        String name = command.keyword(0);
        CommandSpec<?> spec = LeaderCommands.find(command)
                .filter(found -> found.hasKeys() && found.acceptsArity(command.count()))
                .orElseThrow(() -> cannotApply(Printable.of(name), "Quorate does not have this command"));
        List<Key> keys =
                spec.keys(command).stream().map(key -> new Key(database, key)).toList();
        if (name.equals("DEL") || name.equals("UNLINK")) {
            return keys.stream()
                    .filter(key -> obstacle(key).isEmpty())
                    .map(Operation::delete)
                    .toList();
        }
        if (name.equals("SET")) {
            return assignment(keys.getFirst(), command.at(2), command.from(3));
        }
        if (name.startsWith("MSET")) {
            int first = name.equals("MSETEX") ? 2 : 1;
            List<Bytes> options = command.from(first + 2 * keys.size());
            return IntStream.range(0, keys.size())
                    .mapToObj(pair -> assignment(keys.get(pair), command.at(first + 2 * pair + 1), options))
                    .flatMap(List::stream)
                    .toList();
        }
        if (NOT_REPLAYABLE.contains(name)
                || (spec.family() == CommandFamily.JSON && !assignsDocument(name, command))
                || mayHaveTrimmedMore(name, command)
                || command.count() > Operation.MAX_ARGUMENTS
                || (database.isSharded()
                        && keys.stream()
                                        .map(key -> partitioning.of(key.stored()))
                                        .distinct()
                                        .count()
                                > 1)) {
            return keys.stream()
                    .filter(key -> spec.destination() == 0 || key.name().equals(command.at(spec.destination())))
                    .map(key -> Operation.of(Mode.INVALIDATE, key))
                    .toList();
        }
        Operation update = update(name, keys, command);
        return name.equals("EXPIRE") || name.equals("PEXPIRE") ? withRelativeTtl(update) : List.of(update);
    }

    /** The JSON modules differ in paths, arithmetic and the order of members, so any other change is copied. */
    private static boolean assignsDocument(String name, Arguments command) {
        return name.equals("JSON.SET")
                && command.count() == 4
                && command.at(2).length() == 1
                && (command.at(2).at(0) == '$' || command.at(2).at(0) == '.');
    }

    /** With DELREF or ACKED, Redis 8.8 propagates {@code MINID ~ id} as {@code MINID = id} with too low an ID. */
    private static boolean mayHaveTrimmedMore(String name, Arguments command) {
        int at = name.equals("XADD") || name.equals("XTRIM") ? indexOf(command, "MINID", 2) : -1;
        return at > 0
                && indexOf(command, "=", at) == at + 1
                && (indexOf(command, "DELREF", 2) > 0 || indexOf(command, "ACKED", 2) > 0);
    }

    /** An assignment is in the stream only if its condition held. */
    private List<Operation> assignment(Key key, Bytes value, List<Bytes> options) {
        List<Bytes> plain = Resp.command("SET", key.name(), value);
        boolean isRelative = false;
        int at = 0;
        while (at < options.size()) {
            String option = Arguments.keyword(options.get(at++));
            switch (option) {
                case "NX", "XX", "GET" -> {}
                case "IFEQ", "IFNE", "IFDEQ", "IFDNE" -> at++;
                case "PXAT", "EXAT", "PX", "EX" -> {
                    history.add(Fact.MAY_EXPIRE, key);
                    plain.addAll(options.subList(at - 1, at + 1));
                    isRelative = !option.endsWith("AT");
                    at++;
                }
                case "KEEPTTL" -> {
                    return List.of(update("SET", List.of(key), new Arguments(Resp.command(plain, option))));
                }
                default -> {
                    return List.of(Operation.of(Mode.INVALIDATE, key));
                }
            }
        }
        Operation assignment = Operation.of(Mode.REPLACE, key, plain);
        return isRelative ? withRelativeTtl(assignment) : List.of(assignment);
    }

    /** Redis 5 and 6 propagate relative TTLs. Replayed later, one ends too late, until the exact time has been read. */
    private static List<Operation> withRelativeTtl(Operation operation) {
        return List.of(
                operation, Operation.of(Mode.INVALIDATE_TTL, operation.keys().getFirst()));
    }

    private Operation update(String name, List<Key> keys, Arguments command) {
        Key first = keys.getFirst();
        Operation operation = new Operation(
                Mode.UPDATE,
                keys,
                keys.stream()
                        .filter(key -> history.has(Fact.MAY_EXPIRE, key))
                        .map(Key::name)
                        .toList(),
                history.has(Fact.FIELDS_MAY_EXPIRE, first) ? fieldsRead(name, command) : List.of(),
                command.argv());
        switch (name) {
            case "PEXPIREAT", "EXPIREAT", "PEXPIRE", "EXPIRE" -> history.add(Fact.MAY_EXPIRE, first);
            case "HPEXPIREAT", "HEXPIREAT", "HSETEX" -> {
                // Redis 8 propagates every HINCRBYFLOAT as HSETEX with KEEPTTL.
                if (!name.equals("HSETEX") || hasOption(command, "PXAT") || hasOption(command, "EXAT")) {
                    history.add(Fact.MAY_EXPIRE, first);
                    history.add(Fact.FIELDS_MAY_EXPIRE, first);
                }
            }
            case "RENAME", "RENAMENX" ->
                Stream.of(Fact.MAY_EXPIRE, Fact.FIELDS_MAY_EXPIRE)
                        .filter(fact -> history.has(fact, first))
                        .forEach(fact -> history.add(fact, keys.getLast()));
            default -> {}
        }
        return operation;
    }

    /** Returns the fields whose value or TTL the command builds on. */
    private static List<Bytes> fieldsRead(String name, Arguments command) {
        int first = indexOf(command, "FIELDS", 2) + 2;
        return switch (name) {
            case "HINCRBY", "HINCRBYFLOAT" -> List.of(command.at(2));
            case "HPEXPIREAT", "HEXPIREAT", "HPERSIST" -> command.from(first);
            case "HSETEX" ->
                !hasOption(command, "KEEPTTL") && !hasOption(command, "FXX")
                        ? List.of()
                        : IntStream.iterate(first, at -> at < command.count(), at -> at + 2)
                                .mapToObj(command::at)
                                .toList();
            default -> List.of();
        };
    }

    private static boolean hasOption(Arguments command, String option) {
        int at = indexOf(command, option, 2);
        return at >= 0 && at < indexOf(command, "FIELDS", 2);
    }

    private Optional<Database> targetOf(Bytes database) throws CommandFailedException {
        return mapping.targetOf(Integer.parseInt(database.toString()));
    }

    private static Stream<Operation> invalidate(Optional<Database> database, Bytes key) {
        return database.stream().map(target -> Operation.of(Mode.INVALIDATE, new Key(target, key)));
    }

    /** Returns why Quorate cannot store a key, if it cannot. */
    public static Optional<String> obstacle(Key key) {
        if (key.name().length() > Limits.MAX_KEY_BYTES) {
            return Optional.of("the key is longer than " + Limits.MAX_KEY_BYTES + " bytes");
        }
        return Optional.of("its name is reserved")
                .filter(_ -> key.database().isForeign(key.name()) || !Key.isKey(key.stored()));
    }

    public static CommandFailedException cannotApply(String what, String reason) {
        return new CommandFailedException("The migration stopped at " + what + ": " + reason.replaceFirst("\\.$", "")
                + ". The source is unaffected. Fix the cause in the target and run the command again, or"
                + " remove it from the source and add --resync.");
    }
}

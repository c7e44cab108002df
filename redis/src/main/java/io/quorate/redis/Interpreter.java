package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.access.Permissions;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.CommandEngine.Scope;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.collection.SortedSetAddition;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandIndex;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.delivery.DeliveryCommands;
import io.quorate.redis.key.CopyCommands;
import io.quorate.redis.key.KeyCommands;
import io.quorate.redis.key.ListingCalls;
import io.quorate.redis.transfer.TransferCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link AtomicCommand} at a time on a {@link Keyspace}. Direct calls, the commands of a transaction and those of a script all
 * reach their implementation through {@link #execute}.
 *
 * <p>As in Redis, an error does not undo the earlier changes of a transaction or script. Any limit that Redis does not have
 * does: it stops the {@link Budget}, and the caller must then discard the keyspace. A script can catch the refusal of a
 * command, which then stops the budget only if the script fails with it.
 *
 * <p>SELECT lasts until the end of the transaction or script. It takes the code of a database here: the gateway translates the numbers in a
 * transaction, and the {@link ScriptHost} those of a script (ADR 40).
 */
public final class Interpreter implements CommandEngine.Runner, Keyspace.Guard {

    /** The commands that only workers send. */
    private static final CommandIndex<LeaderCommand> INTERNAL = new CommandIndex<>(Stream.of(
                    TransferCommands.all(), MaintenanceCommands.all(), new DeliveryCommands(LeaderCommands::find).all())
            .flatMap(List::stream)
            .toList());

    /** The work that a script is charged for a command, in addition to the bytes that the command touches. */
    private static final int CALL_WORK = 40;

    private static final int BYTES_PER_WORK = 32;

    /** What each argument of a direct command or transaction costs its worker, such as a lookup that finds nothing. */
    private static final int ARGUMENT_WORK = 10;

    /** Bounds the memory of commands that run together. */
    private static final int MAX_RUN_ARGUMENTS = 8_192;

    /** The commands that a script can call in Redis, but not always here. */
    private static final List<String> MISSING_IN_SCRIPTS =
            List.of("ASKING", "CLUSTER", "COMMANDLOG", "FLUSHALL", "FLUSHDB", "MIGRATE", "SLOWLOG", "SWAPDB");

    private static final Scope NO_SCOPE = new Scope("", Permissions.ALL, Map.of(), _ -> false, Optional.empty());

    private final Keyspace keyspace;
    private Scope scope = NO_SCOPE;
    private Database ownDatabase = Database.SHARDED;

    /** The selected database. */
    private Database database = Database.SHARDED;

    private boolean spansDatabases;
    private boolean isInScript;

    /** Whether a transaction or script runs, so that a command may not be the atomic command's first. */
    private boolean isCompound;

    private SpaceUse spaceUse = SpaceUse.NONE;
    private long arguments;
    private int hits;
    private int misses;

    public Interpreter(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    @Override
    public Reply run(AtomicCommand atomicCommand, Scope newScope) {
        scope = newScope;
        ownDatabase = keyspace.context().database();
        database = ownDatabase;
        spansDatabases = false;
        isInScript = false;
        isCompound = false;
        spaceUse = SpaceUse.NONE;
        arguments = 0;
        hits = 0;
        misses = 0;
        keyspace.guard(this);
        Reply reply = atomicCommand instanceof Arguments command
                ? (command.count() == 1 && command.equals(InternalCommands.FLUSH) ? flush() : direct(command))
                : transaction(atomicCommand);
        long replyBytes = Reply.size(reply);
        keyspace.budget().admit(Usage.REPLY_BYTES, replyBytes);
        keyspace.budget().retain(replyBytes);
        return keyspace.budget().isExceeded() ? keyspace.budget().failure() : reply;
    }

    @Override
    public void end() {
        scope = NO_SCOPE;
        keyspace.end();
    }

    private Reply flush() {
        if (!scope.permissions().canFlush(database)) {
            keyspace.context().environment().denied(scope.user(), numbering().describe("FLUSHDB", database));
            return Errors.notAllowed(scope.user(), "FLUSHDB").reply();
        }
        // A long request cannot log a clear.
        keyspace.budget().mayBecomeLong(false);
        keyspace.clear(scope.isInPartition());
        return Reply.OK;
    }

    private Reply transaction(AtomicCommand atomicCommand) {
        for (Map.Entry<Bytes, Revision> watched : atomicCommand.watched().entrySet()) {
            if (!KeyCommands.isUnchanged(keyspace, watched.getKey(), watched.getValue())) {
                return new Reply.NullArray();
            }
        }
        isCompound = true;
        List<Arguments> commands = atomicCommand.commands();
        List<Reply> replies = new ArrayList<>(commands.size());
        for (int end = 0; replies.size() < commands.size(); ) {
            keyspace.budget().admit(Usage.TRANSACTION_BYTES, keyspace.budget().touchedBytes());
            if (!keyspace.budget().charge(0)) {
                break;
            }
            int next = replies.size();
            boolean startsRun = next == end;
            end = startsRun ? endOfRun(commands, next) : end;
            if (startsRun && end - next > 1 && together(commands.subList(next, end)) instanceof Reply.Array(var all)) {
                replies.addAll(all);
                arguments += (long) all.size() * commands.get(next).count();
            } else {
                replies.add(direct(commands.get(next)));
            }
        }
        return new Reply.Array(replies);
    }

    /** Returns the end of the commands that have the name, the key and the number of arguments of the first. */
    private static int endOfRun(List<Arguments> commands, int from) {
        Arguments first = commands.get(from);
        int end = from + 1;
        while (end < commands.size()
                && first.count() > 1
                && (end - from) * first.count() < MAX_RUN_ARGUMENTS
                && commands.get(end).count() == first.count()
                && commands.get(end).at(0).equals(first.at(0))
                && commands.get(end).at(1).equals(first.at(1))) {
            end++;
        }
        return end;
    }

    /** Returns an array of their replies if the commands have run in one pass over their collection. */
    private Reply together(List<Arguments> run) {
        Arguments first = run.getFirst();
        return LeaderCommands.find(first)
                .filter(spec -> spec.acceptsArity(first.count()))
                .flatMap(spec -> SortedSetAddition.together(spec.name(), run).map(spec::withHandler))
                .map(spec -> execute(spec, first, false))
                .orElse(Reply.NULL);
    }

    @Override
    public void admit(Bytes storedKey, boolean writes) throws CommandException {
        if (!(writes
                ? scope.permissions().canWrite(storedKey)
                : scope.permissions().canRead(storedKey))) {
            keyspace.context()
                    .environment()
                    .denied(
                            scope.user(),
                            (writes ? "write " : "read ") + numbering().describe(storedKey));
            throw Errors.keyNotAllowed();
        }
        if (!spansDatabases && !scope.isInPartition().test(storedKey)) {
            throw CommandException.limit(Errors.CROSS_SLOT);
        }
    }

    @Override
    public boolean spansDatabases() {
        return spansDatabases;
    }

    @Override
    public void reportLookups() {
        keyspace.context().environment().lookedUp(hits, misses);
    }

    private Numbering numbering() {
        return keyspace.context().environment().numbering();
    }

    private void countLookups(CommandSpec<?> spec, Arguments command, Keyspace view) {
        if (spec.hasOneKey(command)) {
            countLookup(view.exists(command.at(spec.firstKey())));
        } else {
            spec.keys(command).forEach(key -> countLookup(view.exists(key)));
        }
    }

    private void countLookup(boolean isHit) {
        if (isHit) {
            hits++;
        } else {
            misses++;
        }
    }

    @Override
    public long work() {
        return CALL_WORK
                + arguments * ARGUMENT_WORK
                + keyspace.budget().copiedBytes() / BYTES_PER_WORK
                + Math.max(keyspace.budget().work(), keyspace.budget().touchedBytes() / BYTES_PER_WORK);
    }

    @Override
    public SpaceUse spaceUse() {
        return spaceUse;
    }

    private Reply direct(Arguments command) {
        arguments += command.count();
        Optional<CommandSpec<LeaderCommand>> spec = LeaderCommands.find(command);
        boolean isInternal = spec.isEmpty();
        if (isInternal) {
            spec = INTERNAL.find(command.at(0));
        }
        return spec.isPresent() && spec.get().acceptsArity(command.count())
                ? execute(spec.get(), command, isInternal && spec.get().firstKey() > 0)
                : Errors.unknownCommand(command).reply();
    }

    /** @param takesStoredKeys true for an internal command that declares a key */
    private Reply execute(CommandSpec<LeaderCommand> spec, Arguments command, boolean takesStoredKeys) {
        try {
            if (!database.equals(ownDatabase)) {
                leaveOwnDatabase(spec);
            }
            return database.equals(keyspace.context().database())
                    ? executeInSelected(spec, command, takesStoredKeys)
                    : keyspace.inDatabase(
                            database, command, (_, _) -> executeInSelected(spec, command, takesStoredKeys));
        } catch (CommandException rejected) {
            if (rejected.isLimit() && isInScript) {
                keyspace.budget().refused(rejected.reply().text());
            } else if (rejected.isLimit() && isCompound) {
                keyspace.budget().stop(rejected.reply().text());
            }
            return rejected.reply();
        } catch (PageUnavailable unavailable) {
            // The result is discarded. A script continues, so that its other misses are found in the same round.
            return Reply.NULL;
        }
    }

    /** A transaction across partitions locks single keys, and cannot list those of another partition. */
    private void leaveOwnDatabase(CommandSpec<?> spec) throws CommandException {
        if (spec.family() == CommandFamily.LISTING
                || spec.family() == CommandFamily.SEARCH
                || spec.name().equals("FLUSHDB")) {
            throw CommandException.limit("ERR a script or transaction can call " + spec.name()
                    + " only in the database in which it started");
        }
        spansDatabases |= spec.hasKeys();
    }

    private Reply executeInSelected(CommandSpec<LeaderCommand> spec, Arguments command, boolean takesStoredKeys)
            throws CommandException {
        if (!spec.isAllowed(command, database, scope.permissions())
                || (spec.family() == CommandFamily.LISTING
                        && !scope.permissions().canRead(database.storedPrefix(ListingCalls.prefix(command))))) {
            String what = spec.deniedKey(command, database, scope.permissions())
                    .map(key -> spec.name() + " " + numbering().describe(database.stored(key)))
                    .orElseGet(() -> numbering().describe(spec.name(), database));
            keyspace.context().environment().denied(scope.user(), what);
            throw spec.family() == CommandFamily.PUBSUB ? Errors.channelNotAllowed() : Errors.keyNotAllowed();
        }
        Keyspace view = takesStoredKeys ? keyspace.byStoredKey() : keyspace;
        if (takesStoredKeys) {
            admitKey(command.at(spec.firstKey()), spec.mayWrite());
        } else if (database.isSharded() && spec.hasKeys()) {
            checkSpelling(spec, command);
        }
        if (isInScript) {
            TrialRun.check(spec, command, keyspace);
        }
        spaceUse = spaceUse.and(spec.spaceUse(command));
        if (spec.family() != CommandFamily.SCRIPT && spec.flags().contains(CommandSpec.READONLY)) {
            countLookups(spec, command, view);
        }
        ScriptEngine.Program program =
                spec.family() == CommandFamily.SCRIPT ? scope.programs().get(command.at(1)) : null;
        if (program != null) {
            return script(program, command, spec.mayWrite());
        }
        Reply reply = spec.handler().run(command, view);
        if (isCompound && spec.name().equals("SELECT")) {
            database = new Database((int) command.integer(1));
        }
        return reply;
    }

    /** A gateway of release 0.6.0 passes on the stored key of an internal record too. */
    private void admitKey(Bytes storedKey, boolean writes) throws CommandException {
        if (InternalRecord.isReserved(storedKey)) {
            throw CommandException.limit("ERR the key is reserved for " + Key.text(storedKey));
        }
        admit(storedKey, writes);
    }

    private void checkSpelling(CommandSpec<?> spec, Arguments command) throws CommandException {
        for (Bytes key : spec.hasOneKey(command) ? List.of(command.at(spec.firstKey())) : spec.keys(command)) {
            if (database.isForeign(key)) {
                throw CommandException.limit(Errors.invalidKey(key, database, numbering()));
            }
        }
    }

    private Reply script(ScriptEngine.Program program, Arguments command, boolean mayWrite) throws CommandException {
        isCompound = true;
        int firstArgument = 3 + ScriptCalls.keyCount(command);
        SpaceUse before = spaceUse;
        ScriptHost host = new ScriptHost(mayWrite);
        RedisEnvironment environment = keyspace.context().environment();
        environment.scriptStarted(
                scope.user(),
                program.library()
                        .flatMap(_ -> command.from(firstArgument).stream().findFirst()));
        Database selected = database;
        isInScript = true;
        Reply reply = program.run(command.argv().subList(3, firstArgument), command.from(firstArgument), host);
        isInScript = false;
        database = selected;
        environment.scriptEnded();
        if (host.allowsOom && spaceUse.isLimited()) {
            spaceUse = before.and(SpaceUse.REARRANGES);
        }
        // A kill that was confirmed takes effect even if it came after the script's last instruction.
        keyspace.budget().charge(0);
        keyspace.budget()
                .takeRefusal()
                .filter(refusal -> environment.isLoading()
                        || (reply instanceof Reply.ErrorReply(String text) && text.contains(refusal)))
                .ifPresent(keyspace.budget()::stop);
        return reply;
    }

    /** Checks a script's commands, which no gateway has seen. */
    private final class ScriptHost implements ScriptEngine.Host {

        private boolean mayWrite;
        private boolean allowsOom;
        private @Nullable CommandSpec<LeaderCommand> scan;

        ScriptHost(boolean mayWrite) {
            this.mayWrite = mayWrite;
        }

        @Override
        public Reply call(List<Bytes> argv) {
            Arguments command = new Arguments(argv);
            long touchedBefore = keyspace.budget().touchedBytes();
            Reply reply = keyspace.context()
                    .environment()
                    .rewritten(command)
                    .map(this::checkAndExecute)
                    .orElseGet(() -> Errors.failure("ERR Unknown Redis command called from script"));
            long bytes = keyspace.budget().touchedBytes() - touchedBefore + command.bytes();
            budget().charge((long) CALL_WORK * Math.ceilDiv(argv.size(), 3) + bytes / BYTES_PER_WORK);
            return reply;
        }

        private Reply refuse(String error) {
            budget().refused(error);
            return Errors.failure(error);
        }

        private Reply checkAndExecute(Arguments command) {
            CommandSpec<LeaderCommand> spec = LeaderCommands.find(command).orElse(null);
            if (spec == null) {
                Reply reply = ScriptOnlyCommands.find(command)
                        .map(found -> checkAndExecute(found, command))
                        .or(() -> serve(command))
                        .orElseGet(() -> Errors.failure("ERR Unknown Redis command called from script"));
                return reply instanceof Reply.ErrorReply(String text) && MISSING_IN_SCRIPTS.contains(command.keyword(0))
                        ? refuse(text)
                        : reply;
            }
            if (CopyCommands.namesDatabase(spec) && spec.acceptsArity(command.count())) {
                return checkAndExecute(
                        spec, CopyCommands.withCodes(command, scope.numbering().orElse(Numbering.DEFAULT)));
            }
            if (spec.name().equals("SCAN")) {
                scan = scan == null ? spec.withHandler(new ScanCursors(spec.handler())) : scan;
                return checkAndExecute(scan, command);
            }
            // The first argument of such a command is a subcommand.
            boolean isHelp = spec.firstKey() > 1
                    && command.count() == 2
                    && command.keyword(1).equals("HELP");
            Optional<Reply> help = isHelp ? serve(command) : Optional.empty();
            return help.isPresent() ? help.get() : checkAndExecute(spec, command);
        }

        private Optional<Reply> serve(Arguments command) {
            RedisEnvironment environment = keyspace.context().environment();
            return environment.serve(command, scope.permissions()).map(served -> {
                budget().charge(served.work());
                if (served.reply() instanceof Reply.ErrorReply(String text) && text.startsWith("NOPERM")) {
                    environment.denied(scope.user(), command.keyword(0));
                }
                return served.reply();
            });
        }

        private Reply checkAndExecute(CommandSpec<LeaderCommand> spec, Arguments command) {
            if (!spec.acceptsArity(command.count())) {
                return Errors.failure("ERR Wrong number of args calling Redis command from script");
            }
            if (spec.flags().contains(CommandSpec.NO_SCRIPT)) {
                return Errors.failure("ERR This Redis command is not allowed from script");
            }
            if (!spec.isPermitted(command, database, scope.permissions())) {
                keyspace.context().environment().denied(scope.user(), spec.name());
                return Errors.notAllowed(scope.user(), spec.name()).reply();
            }
            if (!mayWrite && spec.mayWrite()) {
                return Errors.failure("ERR Write commands are not allowed from read-only scripts.");
            }
            boolean transfers = CopyCommands.foreignKey(spec, command, database).isPresent();
            if (scope.numbering().isEmpty() && (transfers || selectsAnother(spec, command))) {
                return refuse("ERR a script cannot use another database on the cluster port, or until every node runs"
                        + " release 0.7.0");
            }
            spansDatabases |= transfers;
            if (database.isSharded()
                    && ownDatabase.isSharded()
                    && !spansDatabases
                    && !spec.keys(command).stream()
                            .allMatch(key -> !database.canHold(key)
                                    || scope.isInPartition().test(database.stored(key)))) {
                return refuse(Errors.CROSS_SLOT);
            }
            // As in Redis, a script that begins with a deletion may also record it.
            if (spaceUse == SpaceUse.NONE
                    && spec.spaceUse() == SpaceUse.NONE
                    && spec.flags().contains(CommandSpec.WRITE)) {
                spaceUse = SpaceUse.REMOVES;
            }
            return execute(spec, command, false);
        }

        private boolean selectsAnother(CommandSpec<?> spec, Arguments command) {
            return spec.name().equals("SELECT")
                    && Arguments.number(command.at(1))
                            .filter(number -> number != database.code())
                            .isPresent();
        }

        @Override
        public Optional<Boolean> isAllowed(List<Bytes> argv) {
            Arguments command = new Arguments(argv);
            return LeaderCommands.find(command)
                    .or(() -> ScriptOnlyCommands.find(command))
                    .filter(spec -> spec.acceptsArity(command.count()))
                    .map(spec -> spec.isPermitted(command, database, scope.permissions())
                            && spec.isAllowed(command, database, scope.permissions()));
        }

        @Override
        public int randomSeed() {
            return keyspace.randomSeed();
        }

        @Override
        public void allowOom() {
            allowsOom = true;
        }

        @Override
        public void forbidWrites() {
            mayWrite = false;
        }

        @Override
        public Budget budget() {
            return keyspace.budget();
        }
    }
}

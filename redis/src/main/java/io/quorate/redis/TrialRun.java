package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.PartitionView;
import io.quorate.redis.command.CommandSpec;
import java.util.Optional;

/**
 * Runs a script's command on a temporary keyspace, which reads the script's own. A {@link Keyspace} refuses a key only
 * when that is stored, and the command may have changed others by then. The trial finds the refusal while nothing has
 * changed, so that the script can continue.
 */
record TrialRun(Keyspace real) implements PartitionView {

    /** Throws if the keyspace would refuse to store what the command writes. */
    static void check(CommandSpec<LeaderCommand> spec, Arguments command, Keyspace real) throws CommandException {
        if (!spec.flags().contains(CommandSpec.WRITE) || !spec.hasKeys() || !isDoubtful(spec, command, real)) {
            return;
        }
        Keyspace trial = new Keyspace(real.context(), new TrialRun(real));
        trial.guard(real.guard());
        spec.handler().run(command, trial);
        real.budget().countTouched(trial.budget().touchedBytes());
        Optional<String> refusal = trial.budget().stopError();
        if (refusal.isPresent()) {
            throw CommandException.limit(refusal.get());
        }
    }

    private static boolean isDoubtful(CommandSpec<?> spec, Arguments command, Keyspace real) {
        Database database = real.context().database();
        return !real.context().environment().acceptsCollections()
                || !(spec.hasOneKey(command)
                        ? database.canHold(command.at(spec.firstKey()))
                        : spec.keys(command).stream().allMatch(database::canHold));
    }

    @Override
    public Optional<Record> unexpired(Bytes storedKey) {
        Keyspace view = real.byStoredKey();
        return Database.of(storedKey).equals(real.context().database())
                ? view.stored(storedKey)
                        .map(value -> Record.of(value, new Revision(1, 1), 0, view.expiresMillis(storedKey)))
                : Optional.empty();
    }

    /** The type matters only for the advice in an error. */
    @Override
    public Optional<Bytes> collectionPage(Bytes pageKey) {
        return Optional.ofNullable(real.changes().pages().read(CollectionType.LIST, pageKey));
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        return real.partition().newCollectionId(databasePrefix);
    }

    @Override
    public int level() {
        return real.partition().level();
    }
}

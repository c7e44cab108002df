package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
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
        trial.forClient(command, spec.handler());
        real.budget().countTouched(trial.budget().touchedBytes());
        Optional<String> refusal = trial.budget().stopError();
        if (refusal.isPresent()) {
            throw CommandException.limit(refusal.get());
        }
    }

    private static boolean isDoubtful(CommandSpec<?> spec, Arguments command, Keyspace real) {
        int database = real.context().database();
        return !real.context().environment().acceptsCollections()
                || !(spec.hasOneKey(command)
                        ? Databases.canHold(database, command.at(spec.firstKey()))
                        : spec.keys(command).stream().allMatch(key -> Databases.canHold(database, key)));
    }

    @Override
    public Optional<Record> unexpired(Bytes storedKey) {
        int database = real.context().database();
        if (!storedKey.startsWith(Databases.prefix(database))) {
            return Optional.empty();
        }
        Bytes key = Databases.clientKey(database, storedKey);
        return real.stored(key).map(value -> Record.of(value, new Revision(1, 1), 0, real.expiresMillis(key)));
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

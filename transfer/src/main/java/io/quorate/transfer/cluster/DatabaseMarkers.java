package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.core.redis.Databases;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.WholeKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@linkplain Databases markers} of the Redis databases in one cluster. Writes over HTTP do not store them, so a command
 * that copies keys into a database must do so first. Thread-safe.
 */
public final class DatabaseMarkers {
    private static final String CONSEQUENCE =
            "FLUSHDB of database 0 deletes all keys with the prefix. To move them into database %1$d, write any key to that database with a Redis client.";

    /** What a cluster has under the prefix of a database. */
    public enum State {
        MARKED,
        EMPTY,
        /** Keys of database 0, which a marker would move into the database. */
        UNMARKED,
        /** The user has no permission for the marker. */
        FORBIDDEN
    }

    private final ClusterKeys keys;
    private final boolean isDryRun;

    /** The state of each database that has occurred, ignoring the keys that this command has written. */
    private final Map<Integer, State> states = new TreeMap<>();

    /** The databases that the source has marked. Keys with the prefix of any other belong to database 0. */
    private final Set<Integer> intended = new HashSet<>();

    public DatabaseMarkers(QuorateClient client, boolean isDryRun) {
        this.keys = new ClusterKeys(client);
        this.isDryRun = isDryRun;
    }

    /**
     * Rejects a {@code --prefix} that would let a command replace or delete keys in databases that it matches by accident. The
     * empty prefix names all databases, and their common prefix all but the sharded one.
     */
    public static void requireNamedDatabases(String prefix) throws CommandFailedException {
        Bytes bytes = Bytes.utf8(prefix);
        if (!bytes.isEmpty() && !bytes.equals(Databases.COMMON_PREFIX) && Databases.spansDatabases(bytes)) {
            throw CommandFailedException.usage(
                    "--prefix '" + prefix + "' also matches the keys of Redis databases that it"
                            + " does not name. Nothing was changed. Use a longer prefix, '{redis:N}' for one database, or '' for all keys.");
        }
    }

    /** Returns the state of a database from 1 on. It reads the first key under the prefix, once. */
    public synchronized State state(int database) throws RequestFailedException {
        State known = states.get(database);
        return known != null ? known : update(database, () -> isDryRun ? State.EMPTY : read(keys, database));
    }

    /** Like {@link #state}, but it reads each time. */
    public static State read(ClusterReads reads, int database) throws RequestFailedException {
        ListOptions first =
                ListOptions.of(Databases.prefix(database)).withValues().pageSize(1);
        try {
            return reads.list(first).items().stream()
                    .map(item ->
                            Databases.isMarker(item.key(), item.value().orElseThrow()) ? State.MARKED : State.UNMARKED)
                    .findFirst()
                    .orElse(State.EMPTY);
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.FORBIDDEN)) {
                throw failure;
            }
            return State.FORBIDDEN;
        }
    }

    private State update(int database, AdminClient.Call<State> call) throws RequestFailedException {
        State state = State.FORBIDDEN;
        try {
            state = call.run();
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.FORBIDDEN)) {
                throw failure;
            }
        }
        states.put(database, state);
        return state;
    }

    public synchronized void mark(int database) throws RequestFailedException {
        intended.add(database);
        if (state(database) == State.EMPTY) {
            Bytes key = Databases.prefix(database);
            update(
                    database,
                    () -> isDryRun || keys.replace(key, Revision.NONE, Databases.MARKER)
                            ? State.MARKED
                            : read(keys, database));
        }
    }

    /**
     * Prepares for the import of a key. Returns its outcome if the caller must not write it.
     *
     * @param isMarked whether the source has marked the key's database, even if the marker is not among its keys
     */
    public synchronized Optional<BulkResult> prepare(WholeKey whole, boolean isMarked, boolean replaces)
            throws RequestFailedException {
        int database = Databases.of(whole.key());
        if (database == 0) {
            return Optional.empty();
        }
        State before = state(database);
        if (Databases.isMarker(whole.key(), whole.record().value())) {
            mark(database);
            boolean counts = state(database) == State.MARKED && (before == State.EMPTY || replaces);
            return Optional.of(counts ? new BulkResult.Applied(Revision.NONE) : new BulkResult.ConditionFailed(false));
        } else if (whole.key().equals(Databases.prefix(database))) {
            states.replace(database, State.EMPTY, State.UNMARKED);
            Refusal why =
                    Refusal.of(Problem.BAD_REQUEST, "It would replace the marker of Redis database " + database + ".");
            return before == State.MARKED ? Optional.of(new BulkResult.NotApplied(why)) : Optional.empty();
        } else if (isMarked) {
            mark(database);
        }
        return Optional.empty();
    }

    /** Copies the marker of another cluster, and returns any warning. It looks again each time, because one can be deleted. */
    public synchronized Optional<String> copy(ClusterReads source, int database, Bytes mirrored)
            throws RequestFailedException {
        if (states.get(database) == State.FORBIDDEN || update(database, () -> read(keys, database)) == State.MARKED) {
            return Optional.empty();
        }
        switch (read(source, database)) {
            case MARKED -> mark(database);
            case FORBIDDEN -> states.put(database, State.FORBIDDEN);
            case EMPTY, UNMARKED -> {
                return Optional.empty();
            }
        }
        return state(database) == State.UNMARKED && Databases.prefix(database).startsWith(mirrored)
                ? warning(
                        database,
                        "the destination has keys with the prefix %2$s in Redis database 0. The mirrored marker moves them into database %1$d.")
                : warning(database, false);
    }

    /** @param isResumed whether an earlier run has written the first keys, which may include markers */
    public synchronized List<String> warnings(boolean isResumed) {
        return states.keySet().stream()
                .flatMap(database -> warning(database, isResumed).stream())
                .toList();
    }

    private Optional<String> warning(int database, boolean isResumed) {
        State state = states.get(database);
        if (state == State.FORBIDDEN) {
            return warning(
                    database,
                    "the user has no permission for the key %2$s, which marks Redis database %1$d. If that key is missing, "
                            + CONSEQUENCE);
        } else if (intended.contains(database)) {
            return warning(
                            database,
                            "Redis database %1$d was not marked, because database 0 already has keys with the prefix %2$s. "
                                    + CONSEQUENCE)
                    .filter(_ -> state == State.UNMARKED);
        }
        String start = "the input has keys with the prefix %2$s, but not the marker of Redis database %1$d. ";
        return state == State.MARKED
                ? warning(database, start + "The cluster has it, so they now belong to that database.")
                        .filter(_ -> !isResumed)
                : warning(database, start + "Without it, they belong to database 0, and " + CONSEQUENCE);
    }

    private static Optional<String> warning(int database, String format) {
        return Optional.of("Warning: " + format.formatted(database, Databases.prefix(database)));
    }
}

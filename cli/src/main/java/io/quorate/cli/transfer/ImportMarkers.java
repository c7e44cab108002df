package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.cli.client.DatabaseMarker;
import io.quorate.cli.client.DatabaseMarker.State;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.client.BulkResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.core.redis.Databases;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Marks the Redis databases into which an import writes, before their keys.
 *
 * <p>A key is meant for a database if the source has that database's marker, or if the import adds the prefix. Other
 * keys with such a prefix belong to database 0, in the input as in the cluster, and no marker is written over them. Not
 * thread-safe.
 */
final class ImportMarkers {
    private final QuorateClient client;
    private final ImportOptions options;
    private final RecordSource source;
    private final boolean isResumed;

    /** The state of each database whose prefix has occurred, ignoring the keys that this import has written. */
    private final Map<Integer, State> states = new TreeMap<>();

    private final Set<Integer> intended = new HashSet<>();

    /** @param isResumed whether an earlier run has written the first records, which may include markers */
    ImportMarkers(QuorateClient client, ImportOptions options, RecordSource source, boolean isResumed) {
        this.client = client;
        this.options = options;
        this.source = source;
        this.isResumed = isResumed;
    }

    /** Marks the record's database if necessary. Returns the record's outcome if the caller must not write it. */
    Optional<BulkResult> prepare(KeyedRecord record) throws RequestFailedException {
        int database = Databases.of(record.key());
        if (database == 0) {
            return Optional.empty();
        }
        DatabaseMarker marker = new DatabaseMarker(client, database);
        State before = states.get(database);
        if (before == null) {
            before = options.dryRun() ? State.EMPTY : marker.state();
        }
        boolean isMarker = Databases.isMarker(record.key(), record.record().value());
        if (!isMarker && record.key().equals(marker.key())) {
            states.put(database, before == State.EMPTY ? State.UNMARKED : before);
            return before == State.MARKED
                    ? Optional.of(new BulkResult.NotApplied(Refusal.of(
                            Problem.BAD_REQUEST, "It would replace the marker of Redis database " + database + ".")))
                    : Optional.empty();
        }
        State state = before;
        if (isMarker || !options.keyPrefix().isEmpty() || source.isMarked(database)) {
            intended.add(database);
            if (before == State.EMPTY) {
                state = options.dryRun() ? State.MARKED : marker.write();
            }
        }
        states.put(database, state);
        if (!isMarker) {
            return Optional.empty();
        }
        boolean countsAsWritten = state == State.MARKED && (before == State.EMPTY || !options.onlyAbsent());
        return Optional.of(
                countsAsWritten ? new BulkResult.Applied(Revision.NONE) : new BulkResult.ConditionFailed(false));
    }

    /** Returns a warning for each prefix whose keys may not be in the database that the user expects. */
    List<String> warnings() {
        return states.entrySet().stream()
                .flatMap(each -> warning(new DatabaseMarker(client, each.getKey()), each.getValue()).stream())
                .toList();
    }

    private Optional<String> warning(DatabaseMarker marker, State state) {
        if (intended.contains(marker.database()) || state == State.FORBIDDEN) {
            return marker.warning(state);
        }
        String start = "Warning: the input has keys with the prefix " + marker.key() + ", but not the marker of Redis"
                + " database " + marker.database() + ". ";
        return state == State.MARKED
                ? Optional.of(start + "The cluster has it, so they now belong to that database.")
                        .filter(_ -> !isResumed)
                : Optional.of(start + "Without it, they belong to database 0, and " + marker.consequence());
    }
}

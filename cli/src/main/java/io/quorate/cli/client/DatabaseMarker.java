package io.quorate.cli.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.client.BulkResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.core.redis.Databases;
import java.util.List;
import java.util.Optional;

/**
 * The {@linkplain Databases marker} of a Redis database in one cluster. Writes over HTTP do not store it, so a command
 * that copies keys into a database must. Thread-safe.
 *
 * @param database from 1
 */
public record DatabaseMarker(QuorateClient client, int database) {
    /** What a cluster has under the prefix of a database. */
    public enum State {
        MARKED,
        EMPTY,
        /** Keys of database 0, which a marker would move into the database. */
        UNMARKED,
        /** The user has no permission for the marker. */
        FORBIDDEN
    }

    public Bytes key() {
        return Databases.prefix(database);
    }

    /** Returns the marker, if it exists and the user may read it. */
    public Optional<KeyedRecord> find() throws RequestFailedException {
        return switch (client.getRecords(List.of(key()))) {
            case RecordsResult.Records(List<Optional<Record>> records) ->
                records.getFirst()
                        .filter(record -> Databases.isMarker(key(), record.value()))
                        .map(record -> new KeyedRecord(key(), record));
            case RecordsResult.NotServed(Refusal why) when why.is(Problem.FORBIDDEN) -> Optional.empty();
            case RecordsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    /** Reads the first key under the prefix, which is the marker if there is one. */
    public State state() throws RequestFailedException {
        return switch (client.page(ListOptions.of(key()).withValues().pageSize(1))) {
            case PageResult.Page page when page.items().isEmpty() -> State.EMPTY;
            case PageResult.Page page -> isMarker(page.items().getFirst()) ? State.MARKED : State.UNMARKED;
            case PageResult.NotServed(Refusal why) when why.is(Problem.FORBIDDEN) -> State.FORBIDDEN;
            case PageResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    private static boolean isMarker(ListedKey first) {
        return first.value()
                .filter(value -> Databases.isMarker(first.key(), value))
                .isPresent();
    }

    /** Stores the marker unless its key exists, and returns the new state. Call it only for an empty database. */
    public State write() throws RequestFailedException {
        Command put = new Command.Put(key(), Databases.MARKER, new Condition.Absent(), Lifetime.FOREVER);
        return switch (client.bulkWrite(List.of(put)).getFirst()) {
            case BulkResult.Applied _ -> State.MARKED;
            case BulkResult.ConditionFailed _ -> state();
            case BulkResult.NotApplied(Refusal why) when why.is(Problem.FORBIDDEN) -> State.FORBIDDEN;
            case BulkResult.NotApplied(Refusal why) -> throw RequestFailedException.of(why);
            case BulkResult.Unknown(String detail) -> throw RequestFailedException.unknownOutcome(detail);
        };
    }

    /** Returns the warning for keys that were meant for the database, if this state has kept it from being marked. */
    public Optional<String> warning(State state) {
        return switch (state) {
            case MARKED, EMPTY -> Optional.empty();
            case UNMARKED ->
                Optional.of("Warning: Redis database " + database + " was not marked, because database 0 already has"
                        + " keys with the prefix " + key() + ". " + consequence());
            case FORBIDDEN ->
                Optional.of("Warning: the user has no permission for the key " + key() + ", which marks Redis database "
                        + database + ". If that key is missing, " + consequence());
        };
    }

    /** Says what the lack of a marker means, and how to add one. */
    public String consequence() {
        return "FLUSHDB of database 0 deletes all keys with the prefix. To move them into database " + database
                + ", write any key to that database with a Redis client.";
    }
}

package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the search indexes of a worker's replicas, and answers queries from them (ADR 125). An index is derived from the
 * keys, and its definition is in the record {@link InternalRecord#INDEXES} of its database.
 *
 * <p>Only {@link #update} and {@link Session#query} may block. They throw nothing but the exceptions of their {@link Snapshot}.
 */
public interface SearchEngine {
    /** The commands that need an index, and not only its definition. */
    List<String> QUERIES = List.of(
            "FT.SEARCH",
            "FT.AGGREGATE",
            "FT.INFO",
            "FT.CURSOR",
            "FT.TAGVALS",
            "FT.EXPLAIN",
            "FT.EXPLAINCLI",
            "FT.PROFILE");

    /** As a query, this command returns the keys that it is to delete: those that belong into the index, even if it is not built. */
    String MEMBERS = "FT.DROPINDEX";

    /** A partition at one entry of its log, in log time. Thread-safe. */
    interface Snapshot {
        long timeMillis();

        /** Returns a record even if it has expired. */
        Optional<Record> key(Bytes storedKey);

        Optional<Record> page(Bytes pageKey);

        /** Lists some of the unexpired keys with a prefix. */
        PartitionView.Page list(Bytes prefix, Bytes from);

        /** Estimates the number of keys in a database; 0 if it is unknown. */
        long countKeys(Database database);
    }

    /**
     * @param keys the stored keys that have changed since the previous update, oldest first
     * @param isIncomplete whether any other key may have changed too
     * @param hasSpace whether the disk has room for building an index
     */
    record Changes(Set<Bytes> keys, boolean isIncomplete, boolean hasSpace) {}

    /**
     * @param scope its permissions decide which keys are found
     * @param mayWait whether the query may be put off until its index is built
     * @param isRetry whether it may have run before
     */
    record Query(Database database, Arguments command, CommandEngine.Scope scope, boolean mayWait, boolean isRetry) {}

    /** When the next update is needed, if no key changes. */
    enum Work {
        NONE,
        /** An index has failed, waits for disk space, or has other work in the background. */
        LATER,
        /** An index is being built. */
        NOW
    }

    /** The indexes of a partition, equal to one snapshot. Thread-safe. */
    interface View {
        /** The stored keys that the indexes cover. */
        KeyRanges covered();

        /** The log time at which a key or field may expire, so that the view is outdated. */
        long expiresMillis();

        Work work();

        /** @param snapshot that of the update, or an equal one with the writes of a transaction on top */
        Session open(Snapshot snapshot, Budget.Allowance allowance);

        void close();
    }

    /** The queries of one request, which use the same memory one after another. It need not be closed. */
    interface Session {
        /**
         * Returns empty if the query has to wait for further updates.
         *
         * @param written the stored keys that the request itself has changed since its previous query
         */
        Optional<Reply> query(Query query, List<Bytes> written);
    }

    static boolean isQuery(Arguments command) {
        Bytes name = command.at(0);
        return name.length() > 2 && name.at(2) == '.' && QUERIES.contains(command.keyword(0));
    }

    /** Whether a command may need a {@link Session}. */
    static boolean usesIndex(Arguments command) {
        return isQuery(command) || command.keyword(0).startsWith("FT.DROP");
    }

    /** Applies the changes, and does a part of any build. The updates of a partition do not overlap. */
    View update(int partition, Snapshot snapshot, Changes changes);

    /** Deletes the indexes of a replica that is dropped. */
    void drop(int partition);
}

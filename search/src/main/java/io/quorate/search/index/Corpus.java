package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.IndexDefinition;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.lucene.search.IndexSearcher;

/** What one query reads: an index and the keys, both at the same snapshot. */
public interface Corpus {

    default IndexDefinition definition() {
        return layout().definition();
    }

    Layout layout();

    /** Returns a searcher whose live documents are exactly the indexed keys of the snapshot. */
    IndexSearcher searcher();

    /** Reads a key, which takes a few microseconds. */
    Optional<Content> load(Bytes key) throws CommandException;

    /** Returns the keys that the user may find and count; empty if the user may read all. */
    Optional<Predicate<Bytes>> readable();

    /** Counts the query for {@code FT.INFO}. */
    default void countQuery(int dialect) {}

    /** Whether the deadline has passed or the query was cancelled. Cheap. */
    boolean isExpired();

    /** Accounts for heap memory that the query keeps until it ends. */
    void hold(long bytes) throws CommandException;
}

package io.quorate.search.index;

import io.quorate.api.Bytes;
import java.util.List;
import org.apache.lucene.index.IndexableField;

/** What an index makes of a key. */
public sealed interface Indexed {

    /** @param fingerprint a hash of the indexed values, which other changes of the key leave as it is */
    record Fields(long fingerprint, List<IndexableField> fields) implements Indexed {}

    /** The key has another type, or does not pass the filter. */
    record Skipped() implements Indexed {}

    /** A value does not fit its field. As in Redis, no query finds the key. */
    record Failed(Bytes field, String reason) implements Indexed {}
}

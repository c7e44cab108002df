package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import java.util.SequencedMap;

/** The value of a key that an index can cover. */
public sealed interface Content {
    /** The fields that have not expired, in the order of {@code HGETALL}. */
    record Hash(SequencedMap<Bytes, Bytes> fields) implements Content {}

    /** The canonical text of a document. */
    record Json(Bytes text) implements Content {}

    /** Whether a stored value is a document, or a hash. */
    static boolean isOfType(Value stored, boolean isJson) {
        return isJson
                ? StoredCollection.isDocument(stored)
                : stored.contentType().equals(CollectionType.HASH.contentType());
    }
}

package io.quorate.transfer.rdb;

import io.quorate.api.Bytes;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.collection.WholeKey;
import java.util.List;

/** An item of an RDB file, or of a scan of a server. */
public sealed interface RdbRecord {
    /** A scan begins to read a database. */
    record Selected(int database) implements RdbRecord {}

    /** A library of functions. */
    record Library(Bytes source) implements RdbRecord {}

    /** @param warnings name what the source has, but the catalog lacks */
    record Indexes(int database, IndexCatalog catalog, List<String> warnings) implements RdbRecord {}

    /** A key whose value no cluster can store. */
    record Unsupported(int database, Bytes key, String reason) implements RdbRecord {}

    record Key(int database, WholeKey whole) implements RdbRecord {}
}

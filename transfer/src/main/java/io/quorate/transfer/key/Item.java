package io.quorate.transfer.key;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.resp.function.FunctionDump;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a {@link KeySource} yields, and a {@link KeyTarget} takes. */
public sealed interface Item {
    /**
     * A key under the name that it has in its database. A source that knows only stored names yields them in database 0, in
     * which the two are the same.
     */
    record Key(int database, WholeKey whole) implements Item {
        @Override
        public WholeKey stored() {
            return whole.named(Databases.stored(database, whole.key()));
        }
    }

    /**
     * The definitions of the search indexes of a database.
     *
     * @param warnings name what the source has, but the catalog lacks
     */
    record Indexes(int database, IndexCatalog catalog, List<String> warnings) implements Item {
        @Override
        public WholeKey stored() {
            return WholeKey.of(Databases.stored(database, ReservedKeys.INDEXES), catalog.encode(), Record.NEVER);
        }

        /** Decodes the key in which they are stored. */
        public static Indexes of(Bytes key, Value value) {
            Optional<IndexCatalog> catalog = IndexCatalog.decode(value);
            return new Indexes(
                    Databases.of(key),
                    catalog.orElseGet(IndexCatalog::empty),
                    catalog.isPresent()
                            ? List.of()
                            : List.of("Warning: the search indexes in " + key
                                    + " are left out, because it is damaged or belongs to a newer release."));
        }
    }

    /** The source code of libraries of functions. */
    record Libraries(List<Bytes> sources) implements Item {
        @Override
        public WholeKey stored() throws IOException {
            try {
                return WholeKey.of(ReservedKeys.FUNCTIONS, FunctionDump.encode(sources), Record.NEVER);
            } catch (CommandException tooLarge) {
                throw new IOException(tooLarge.getMessage(), tooLarge);
            }
        }
    }

    /**
     * A part of the source that cannot be moved.
     *
     * @param key empty if it is unknown
     */
    record Rejected(int database, Bytes key, String reason, Cause cause) implements Item {
        @Override
        public WholeKey stored() throws IOException {
            throw new IOException(reason);
        }
    }

    /** Why an item is {@link Rejected}. */
    enum Cause {
        /** No cluster can store it, for example because it is too large. */
        UNSUPPORTED,

        /** It cannot be parsed, but what follows it can. */
        MALFORMED,

        /** Nothing more can be read. */
        FATAL
    }

    /** Returns the key in which a cluster stores the item, if there is one. Definitions are stored as reserved keys. */
    WholeKey stored() throws IOException;

    /** The inverse of {@link #stored}. */
    static Item ofStored(WholeKey whole) {
        Value value = whole.record().value();
        if (value.contentType().equals(IndexCatalog.CONTENT_TYPE) && ReservedKeys.holdsIndexes(0, whole.key())) {
            return Indexes.of(whole.key(), value);
        }
        try {
            return whole.key().equals(ReservedKeys.FUNCTIONS)
                    ? new Libraries(FunctionDump.decode(value.bytes()))
                    : new Key(0, whole);
        } catch (CommandException damaged) {
            return malformed("the value is not a payload of FUNCTION DUMP");
        }
    }

    static Rejected unsupported(int database, Bytes key, String reason) {
        return new Rejected(database, key, reason, Cause.UNSUPPORTED);
    }

    static Rejected unsupported(String reason) {
        return unsupported(0, Bytes.EMPTY, reason);
    }

    static Rejected malformed(String reason) {
        return new Rejected(0, Bytes.EMPTY, reason, Cause.MALFORMED);
    }

    static Rejected fatal(String reason) {
        return new Rejected(0, Bytes.EMPTY, reason, Cause.FATAL);
    }

    /** Closes a key that no target takes. */
    default void discard() {
        if (this instanceof Key key) {
            key.whole().close();
        }
    }
}

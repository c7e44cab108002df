package io.quorate.transfer.key;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.resp.function.FunctionDump;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a {@link KeySource} yields, and a {@link KeyTarget} takes. */
public sealed interface Item {
    /**
     * In place of the number of a database, in an item of an input that names none. Such a key is one of the {@link
     * StoredItems}.
     */
    int UNNUMBERED = -1;

    /** A key under its name, and the clients' number of its database. */
    record Key(int database, WholeKey whole) implements Item {}

    /**
     * The definitions of the search indexes of a database.
     *
     * @param warnings name what the source has, but the catalog lacks
     */
    record Indexes(int database, IndexCatalog catalog, List<String> warnings) implements Item {
        /** Decodes an {@link IndexCatalog}. */
        public static Indexes of(int database, Bytes encoded) {
            Optional<IndexCatalog> catalog = IndexCatalog.decode(Value.raw(encoded, IndexCatalog.CONTENT_TYPE));
            return new Indexes(
                    database,
                    catalog.orElseGet(IndexCatalog::empty),
                    catalog.isPresent()
                            ? List.of()
                            : List.of(
                                    "Warning: the search indexes of database " + database
                                            + " are left out, because their definitions are damaged or belong to a newer release."));
        }
    }

    /** The source code of libraries of functions. */
    record Libraries(List<Bytes> sources) implements Item {
        /** Returns the payload of FUNCTION DUMP. */
        public Bytes dump() throws IOException {
            try {
                return FunctionDump.encode(sources);
            } catch (CommandException tooLarge) {
                throw new IOException(tooLarge.getMessage(), tooLarge);
            }
        }

        /** The inverse of {@link #dump}. */
        public static Item of(Bytes dump) {
            try {
                return new Libraries(FunctionDump.decode(dump));
            } catch (CommandException damaged) {
                return malformed("the value is not a payload of FUNCTION DUMP");
            }
        }
    }

    /**
     * A part of the source that cannot be moved.
     *
     * @param key empty if it is unknown
     */
    record Rejected(int database, Bytes key, String reason, Cause cause) implements Item {}

    /** Why an item is {@link Rejected}. */
    enum Cause {
        /** No cluster can store it, for example because it is too large. */
        UNSUPPORTED,

        /** It cannot be parsed, but what follows it can. */
        MALFORMED,

        /** Nothing more can be read. */
        FATAL
    }

    static Rejected unsupported(int database, Bytes key, String reason) {
        return new Rejected(database, key, reason, Cause.UNSUPPORTED);
    }

    static Rejected unsupported(String reason) {
        return unsupported(UNNUMBERED, Bytes.EMPTY, reason);
    }

    static Rejected malformed(String reason) {
        return new Rejected(UNNUMBERED, Bytes.EMPTY, reason, Cause.MALFORMED);
    }

    static Rejected fatal(String reason) {
        return new Rejected(UNNUMBERED, Bytes.EMPTY, reason, Cause.FATAL);
    }

    /** Closes a key that no target takes. */
    default void discard() {
        if (this instanceof Key key) {
            key.whole().close();
        }
    }
}

package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/**
 * Turns the database and the names in a request into stored keys (ADR 142).
 *
 * @param numbering rejects the request if the node does not know it yet. A request without a database does not need it
 */
public record RequestKeys(Query query, Supplier<Numbering> numbering) {
    public static final String DB = "db";

    /** A prefix is sent to every partition, and by a watch again with each poll. */
    private static final int MAX_PREFIX_BYTES = 4_096;

    private static final String EMPTY_KEY = "emptyKey";
    private static final Bytes ALL = Bytes.utf8("all");

    /** Returns the parameters of a route with a key in its URL. */
    public static List<String> parametersWith(String... others) {
        return Stream.concat(Stream.of(others), Stream.of(DB, EMPTY_KEY)).toList();
    }

    /** Whether the request names no database, and so uses the sharded one. */
    public boolean isDefault() {
        return query.bytes(DB).isEmpty();
    }

    public boolean isAll() {
        return query.bytes(DB).filter(ALL::equals).isPresent();
    }

    public Database database() {
        return isDefault() ? Database.SHARDED : numbering.get().database(number());
    }

    /** Returns the parameter {@code db}; 0 if it is absent. */
    public int number() {
        return query.number(DB, 0, Database.COUNT - 1, 0);
    }

    /** Returns the stored key for the part of a path that follows its route, percent-decoded once. */
    public Bytes inPath(String raw) {
        if (raw.indexOf('#') >= 0) {
            throw ProblemException.badRequest("The path contains '#'. In a key, encode it as %23.");
        }
        return inUrl(UriCoding.decode(raw, false)
                .orElseThrow(() -> ProblemException.badRequest(
                        "Malformed percent-encoding in the key: '%' must be followed by two hexadecimal"
                                + " digits, and special characters must be encoded. Encode '%' itself as %25.")));
    }

    /** Returns the stored key for a name in a URL, where an empty one is usually a variable that was not set. */
    public Bytes inUrl(Bytes name) {
        if (name.isEmpty() != query.flag(EMPTY_KEY)) {
            throw ProblemException.badRequest(
                    name.isEmpty()
                            ? "The key is empty. Specify one, as in /kv/mykey, or add emptyKey=true if that is intended."
                            : "emptyKey=true cannot be combined with a key.");
        }
        return stored(database(), name);
    }

    public Bytes stored(Database database, Bytes name) {
        check(database, name, "key", Limits.MAX_KEY_BYTES);
        return database.stored(name);
    }

    /** Returns the keys that the parameters {@code db} and {@code prefix} select in one database. */
    public KeyPrefix prefix() {
        Database database = database();
        Bytes name = query.bytes("prefix").orElse(Bytes.EMPTY);
        check(database, name, "prefix", MAX_PREFIX_BYTES);
        return KeyPrefix.of(database, name);
    }

    /** Like {@link #prefix}, for a route that also takes {@code db=all}. */
    public KeyPrefix prefixOrAll() {
        if (!isAll()) {
            return prefix();
        }
        if (!query.bytes("prefix").orElse(Bytes.EMPTY).isEmpty()
                || query.bytes("delimiters").isPresent()) {
            throw ProblemException.badRequest(
                    "db=all cannot be combined with prefix or delimiters. Choose one database.");
        }
        // A stream could not be rejected once its first key needs the numbering.
        var _ = numbering.get();
        return KeyPrefix.ALL;
    }

    private void check(Database database, Bytes name, String subject, int maxBytes) {
        Optional<String> misspelling =
                database.isForeign(name) ? numbering.get().misspelling(database, name, "db=%d") : Optional.empty();
        if (misspelling.isPresent()) {
            throw ProblemException.badRequest("A" + misspelling.get().substring(1) + ".");
        }
        if (name.length() > maxBytes) {
            throw ProblemException.of(
                    Problem.KEY_TOO_LARGE,
                    "The " + subject + " has " + name.length() + " bytes; the limit is " + maxBytes + ".");
        }
    }

    /** Writes the number of a stored key's database, if the request is for all. */
    public void writeDatabase(JsonGenerator json, Bytes storedKey) {
        if (isAll()) {
            json.writeNumberProperty(DB, numbering.get().number(Database.of(storedKey)));
        }
    }
}

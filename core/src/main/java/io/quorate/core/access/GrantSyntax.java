package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.core.access.Grant.Kind;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Grants as users write and see them, with the clients' numbers of databases. Each {@code read} also exists as {@code write}.
 *
 * <pre>
 * read:             all databases, channels and functions
 * read:PREFIX       keys of the sharded database, and channels
 * read-db:N         a whole database
 * read-db:N:PREFIX  keys of a database
 * read-functions    the libraries of functions
 * </pre>
 */
public final class GrantSyntax {
    private static final Pattern KEYS = Pattern.compile("(read|write)(?:-db:(\\d{1,3}))?(?::(.*))?", Pattern.DOTALL);

    private GrantSyntax() {}

    /** Returns empty if the text is invalid, or a {@link #misspelling}. */
    public static Optional<Grant> parse(String text, Numbering numbering) {
        return lenient(text, numbering).filter(_ -> misspelling(text, numbering).isEmpty());
    }

    /** Returns a sentence with the right spelling, if the text has the stored form of a database. */
    public static Optional<String> misspelling(String text, Numbering numbering) {
        Matcher parts = KEYS.matcher(text);
        return lenient(text, numbering)
                .filter(grant -> parts.matches()
                        && database(parts, numbering).isSharded()
                        && !grant.keys().database().isSharded())
                .map(grant -> "A name in the sharded database cannot begin with "
                        + grant.keys().database().prefix() + "; use the grant '" + text(grant, numbering) + "'.");
    }

    private static Optional<Grant> lenient(String text, Numbering numbering) {
        Matcher parts = KEYS.matcher(text);
        if (text.matches("(read|write)-functions")) {
            return Optional.of(Grant.ofFunctions(kind(text)));
        } else if (!parts.matches() || text.matches("(read|write):?")) {
            return Grant.parse(text)
                    .filter(grant -> grant.kind() != Kind.ACL)
                    .map(grant -> grant.renumbered(
                            number -> numbering.database(number).code()));
        }
        Bytes prefix = Bytes.utf8(parts.group(3) == null ? "" : parts.group(3));
        return Database.isEscaped(prefix)
                        || (parts.group(2) != null && !Numbering.isValid(Integer.parseInt(parts.group(2))))
                ? Optional.empty()
                : Optional.of(Grant.of(kind(text), KeyPrefix.of(database(parts, numbering), prefix)));
    }

    private static Kind kind(String text) {
        return text.startsWith("read") ? Kind.READ : Kind.WRITE;
    }

    private static Database database(Matcher parts, Numbering numbering) {
        return parts.group(2) == null ? Database.SHARDED : numbering.database(Integer.parseInt(parts.group(2)));
    }

    /** Returns what the grants allow. A grant that reaches several databases is shown as one for each. */
    public static List<String> texts(List<Grant> grants, Numbering numbering) {
        return grants.stream()
                .flatMap(Grant::parts)
                .map(grant -> text(grant, numbering))
                .distinct()
                .toList();
    }

    /** @param grant one of the {@linkplain Grant#parts parts} of a grant */
    private static String text(Grant grant, Numbering numbering) {
        if (!grant.hasKeys() || grant.keys().equals(KeyPrefix.ALL)) {
            return grant.renumbered(code -> numbering.number(new Database(code)))
                    .text();
        }
        String kind = grant.kind() == Kind.READ ? "read" : "write";
        Database database = grant.keys().database();
        String name = grant.keys().name().asUtf8().orElseThrow();
        if (grant.namesFunctions()) {
            return kind + "-functions";
        }
        return database.isSharded() && !name.isEmpty()
                ? kind + ":" + name
                : kind + "-db:" + numbering.number(database) + (name.isEmpty() ? "" : ":" + name);
    }
}

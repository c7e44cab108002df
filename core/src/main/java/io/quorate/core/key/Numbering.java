package io.quorate.core.key;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The numbers by which clients know the databases of a cluster. It is applied once, where a request arrives or a reply leaves.
 *
 * @param sharded the number of the sharded database. Database 0 has that as its code, and each other one its number
 */
public record Numbering(int sharded) {
    /** That of a cluster without the profile, and of every cluster port. */
    public static final Numbering DEFAULT = new Numbering(0);

    public static boolean isValid(long number) {
        return number >= 0 && number < Database.COUNT;
    }

    /** @param number a {@linkplain #isValid valid} one */
    public Database database(int number) {
        return Database.ALL.get(number == sharded ? 0 : number == 0 ? sharded : number);
    }

    public int number(Database database) {
        return database(database.code()).code();
    }

    /** Returns a stored key or prefix for a message or a log, as in {@code 'user:42' in database 0}. */
    public String describe(Bytes stored) {
        return InternalRecord.FUNCTIONS.is(stored) ? quoted(stored) : describe(quoted(stored), Database.of(stored));
    }

    /** Returns several stored keys, as in {@code 'a', 'b' in database 0; 'c' in database 1}. */
    public String describe(List<Bytes> stored) {
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < stored.size(); at++) {
            Bytes key = stored.get(at);
            boolean isLast = at == stored.size() - 1;
            text.append(
                    !isLast && Database.of(key).equals(Database.of(stored.get(at + 1)))
                            ? quoted(key) + ", "
                            : describe(key) + (isLast ? "" : "; "));
        }
        return text.toString();
    }

    /** Returns an action on a whole database, as in {@code FLUSHDB in database 0}. */
    public String describe(String action, Database database) {
        return action + " in database " + number(database);
    }

    private static String quoted(Bytes stored) {
        String name = Key.text(stored);
        return Key.isKey(stored) || name.isEmpty() ? "'" + name + "'" : name;
    }

    /**
     * Returns why a name or a prefix is rejected, if it is {@linkplain Database#isForeign foreign}. It is a clause in lower case.
     *
     * @param selection how the interface selects the database {@code %d}, such as {@code db=%d}
     */
    public Optional<String> misspelling(Database database, Bytes name, String selection) {
        if (!database.isForeign(name)) {
            return Optional.empty();
        }
        Database meant = Database.of(name);
        Bytes rest = meant.namePrefix(name);
        return Optional.of("a name in the sharded database cannot begin with " + meant.prefix() + "; use "
                + (rest.isEmpty() ? "" : "'" + Key.printable(rest) + "' with ")
                + selection.replace("%d", Integer.toString(number(meant))));
    }
}

package io.quorate.core.key;

import io.quorate.api.Bytes;
import java.util.Optional;

/** A client's key. Whatever shows a stored key to a client gets its name from {@link #of}, and so shows no internal record. */
public record Key(Database database, Bytes name) {
    private static final int MAX_SHOWN_BYTES = 256;

    /** Returns empty for an {@link InternalRecord}. */
    public static Optional<Key> of(Bytes storedKey) {
        Database database = Database.of(storedKey);
        return isKey(storedKey) ? Optional.of(new Key(database, database.name(storedKey))) : Optional.empty();
    }

    /** Whether {@link #of} would return a key. It does not allocate. */
    public static boolean isKey(Bytes storedKey) {
        return InternalRecord.of(storedKey) == null;
    }

    /** Returns the name in any stored key, for a message that has no {@link Numbering}. */
    public static String text(Bytes storedKey) {
        InternalRecord internal = InternalRecord.of(storedKey);
        return internal == null ? printable(Database.of(storedKey).name(storedKey)) : internal.description;
    }

    /** Returns the start of a name as one line of text, or in hexadecimal if it is none. */
    public static String printable(Bytes name) {
        Bytes start = name.slice(0, Math.min(name.length(), MAX_SHOWN_BYTES));
        return start.asUtf8()
                .filter(text -> text.chars().noneMatch(Character::isISOControl))
                .map(text -> start.length() < name.length() ? text + "…(" + name.length() + " bytes)" : text)
                .orElseGet(name::toString);
    }

    public Bytes stored() {
        return database.stored(name);
    }

    /** Returns the name in quotes, for a message. */
    @Override
    public String toString() {
        return "'" + printable(name) + "'";
    }
}

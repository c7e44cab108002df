package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.text.Printable;
import java.util.Optional;

/** A client's key in Quorate. */
public record DatabaseKey(Database database, Bytes name) {
    /** Returns why Quorate cannot store the key, if it cannot. */
    public Optional<String> obstacle() {
        if (name.length() > Limits.MAX_KEY_BYTES) {
            return Optional.of("the key is longer than " + Limits.MAX_KEY_BYTES + " bytes");
        }
        return Optional.of("its name is reserved").filter(_ -> database.isForeign(name) || !Key.isKey(stored()));
    }

    public Bytes stored() {
        return database.stored(name);
    }

    @Override
    public String toString() {
        return "'" + Printable.of(name.asUtf8().orElseGet(name::toString)) + "'";
    }
}

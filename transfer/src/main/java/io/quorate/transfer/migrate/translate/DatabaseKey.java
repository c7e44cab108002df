package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.text.Printable;
import java.util.Optional;

/** A client's key, and the stored number of its database in the target. */
public record DatabaseKey(int database, Bytes name) {
    /** Returns why the target cannot store the key, if it cannot. */
    public Optional<String> obstacle() {
        try {
            Databases.checkKey(name, database);
        } catch (CommandException invalid) {
            return Optional.of(invalid.reply().text().substring("ERR ".length()));
        }
        return ReservedKeys.matches(Databases.stored(database, name)) || (database == 0 && Databases.of(name) > 0)
                ? Optional.of("its name is reserved")
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "'" + Printable.of(name.asUtf8().orElseGet(name::toString)) + "'";
    }
}

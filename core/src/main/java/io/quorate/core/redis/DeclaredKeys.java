package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.CommandEngine.Reads;
import io.quorate.core.redis.CommandEngine.Signature;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the stored keys that commands declare, by their {@link Signature}s. */
public final class DeclaredKeys {
    private DeclaredKeys() {}

    /** Returns the keys that an atomic command watches or declares. */
    public static List<Bytes> of(CommandEngine commands, AtomicCommand atomicCommand, Database database) {
        return of(commands, atomicCommand, database, Integer.MAX_VALUE);
    }

    /** Returns the watched keys, and further ones up to the limit. */
    public static List<Bytes> of(CommandEngine commands, AtomicCommand atomicCommand, Database database, int limit) {
        ArrayList<Bytes> keys = new ArrayList<>(atomicCommand.watched().keySet());
        for (Arguments sent : atomicCommand.commands()) {
            Arguments command = InternalCommands.unwrap(sent);
            Signature signature = commands.signature(command);
            if (signature == null) {
                continue;
            }
            List<Bytes> named = signature.keys(command);
            signature.foreignKey(command, database).ifPresent(keys::add);
            keys.ensureCapacity(Math.min(limit, keys.size() + named.size()));
            for (Bytes key : named) {
                if (keys.size() >= limit) {
                    return keys;
                }
                keys.add(database.stored(key));
            }
        }
        return keys;
    }

    /** Returns the keys that a command declares, and may change. */
    public static List<Bytes> destinations(CommandEngine commands, Arguments sent, Database database) {
        Arguments command = InternalCommands.unwrap(sent);
        Signature signature = commands.signature(command);
        if (signature == null || !signature.mayWrite()) {
            return List.of();
        }
        int index = signature.destination();
        return index == 0 || index >= command.count()
                ? of(commands, command, database)
                : List.of(signature.foreignKey(command, database).orElse(database.stored(command.at(index))));
    }

    /** Returns the keys whose stored strings an atomic command never reads. */
    public static Set<Bytes> blind(CommandEngine commands, AtomicCommand atomicCommand, Database database) {
        Set<Bytes> blind = new LinkedHashSet<>(atomicCommand.watched().keySet());
        Set<Bytes> others = new LinkedHashSet<>();
        for (Arguments command : atomicCommand.commands()) {
            Signature signature = commands.signature(command);
            Reads reads = signature == null ? Reads.UNDECLARED_KEYS : signature.reads(command);
            if (signature == null
                    || reads == Reads.UNDECLARED_KEYS
                    || (reads == Reads.VALUES && !atomicCommand.isTransaction())) {
                return new LinkedHashSet<>();
            }
            Set<Bytes> keys = reads == Reads.VALUES ? others : blind;
            signature.keys(command).forEach(key -> keys.add(database.stored(key)));
        }
        blind.removeAll(others);
        return blind;
    }
}

package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.cli.command.ControllerOption;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Databases;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.cluster.Cluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --db} of a command on keys. */
final class DatabaseOption {
    @Option(names = "--db", paramLabel = "N", description = "Uses the keys that Redis clients see in this database.")
    private @Nullable Integer number;

    private int stored;

    /** Asks the cluster which database the number stands for. Call it first. */
    void resolve(ControllerOption cluster) throws CommandFailedException {
        if (number == null) {
            return;
        }
        if (number < 0 || number >= Databases.COUNT) {
            throw CommandFailedException.usage("--db must be from 0 to 255, not " + number + ".");
        }
        try (AdminClient controllers = cluster.client()) {
            stored = RedisConfig.swapped(number, Cluster.redisDatabase(controllers, ""));
        }
    }

    boolean isGiven() {
        return number != null;
    }

    int stored() {
        return stored;
    }

    Bytes storedKey(String keyOrPrefix) {
        return Databases.stored(stored, Bytes.utf8(keyOrPrefix));
    }

    /** Rejects a key or prefix that would leave the database of {@code --db}. */
    void requireInside(String keyOrPrefix) throws CommandFailedException {
        if (isGiven() && Databases.of(storedKey(keyOrPrefix)) != stored) {
            throw CommandFailedException.usage("'" + keyOrPrefix + "' belongs to another Redis database than --db "
                    + number + ". Nothing was changed. Omit --db, or give that database's number and its own key.");
        }
    }

    /** Whether a listed key is one of the database of {@code --db}, if that is given. */
    boolean shows(Bytes storedKey) {
        return !isGiven() || Databases.selects(Databases.prefix(stored), storedKey);
    }

    Bytes clientKey(Bytes storedKey) {
        return Databases.clientKey(stored, storedKey);
    }
}

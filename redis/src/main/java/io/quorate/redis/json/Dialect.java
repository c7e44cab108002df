package io.quorate.redis.json;

import io.quorate.core.redis.CommandException;

/**
 * The module whose effect a JSON command has. The modules log their commands verbatim, so a replay must know which one has run
 * them. A command asks only where the answer changes its result.
 */
public enum Dialect {
    /** The command of a client. */
    OWN,
    REDIS_8,
    /** Also Redis Stack. */
    REDISJSON_2,
    /** RedisJSON in Redis 6.2 or earlier, whose releases 2.0.7 and 2.0.8 clear as Valkey does. */
    EARLY_REDISJSON,
    VALKEY,
    /** Any of these modules. */
    UNKNOWN;

    /** Whether a JSON.DEL keeps a key whose root it has emptied. */
    boolean keepsEmptyRoot() throws CommandException {
        return isValkey() || this == REDISJSON_2 || this == EARLY_REDISJSON;
    }

    /** Whether a JSON.CLEAR also resets strings and Booleans. */
    boolean clearsScalars() throws CommandException {
        return (this == EARLY_REDISJSON ? UNKNOWN : this).isValkey();
    }

    /** Throws if that is unknown. */
    boolean isValkey() throws CommandException {
        if (this == UNKNOWN) {
            throw new CommandException(
                    "AMBIGUOUS its result differs between the JSON modules, and the files do not tell which one ran it");
        }
        return this == VALKEY;
    }

    boolean mayBeValkey() {
        return this == VALKEY || this == UNKNOWN;
    }

    /** Ends a command whose effect in Valkey is not reproduced. */
    void refuseValkey(String what) throws CommandException {
        if (isValkey()) {
            throw new CommandException("AMBIGUOUS Valkey's JSON module treats " + what + " differently");
        }
    }
}

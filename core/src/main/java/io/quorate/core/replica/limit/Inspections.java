package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import java.util.stream.Stream;

/** The commands with which tools inspect all keys. As in Redis, they do not count as a use of a key. */
public final class Inspections {
    private static final byte[][] NAMES = Stream.of(
                    "TYPE", "OBJECT", "MEMORY", "TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME")
            .map(name -> Bytes.utf8(name).toArray())
            .toArray(byte[][]::new);

    private static final int UPPER_CASE = ~0x20;

    private Inspections() {}

    /** It allocates nothing, because every command is checked. */
    public static boolean include(AtomicCommand command) {
        if (command instanceof Arguments only) {
            for (byte[] name : NAMES) {
                if (isNamed(only.at(0), name)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isNamed(Bytes given, byte[] name) {
        boolean isSame = given.length() == name.length;
        for (int at = 0; isSame && at < name.length; at++) {
            isSame = (given.at(at) & UPPER_CASE) == name[at];
        }
        return isSame;
    }
}

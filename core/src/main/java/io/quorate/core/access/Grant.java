package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import java.util.Locale;
import java.util.Optional;

/**
 * One permission of a role, written as {@code read:app/}, {@code write:app/}, {@code monitor}, {@code admin} or
 * {@code redis:+@read}.
 *
 * @param prefix the key prefix of a read or write grant, empty for all keys; the {@link RedisRules} of a Redis grant;
 *     always empty for other kinds
 */
public record Grant(Kind kind, String prefix) {
    public enum Kind {
        /** Reading, listing, counting and watching keys. */
        READ,
        /** Writing keys; includes {@link #READ}. */
        WRITE,
        /** Reading metrics and cluster status. */
        MONITOR,
        /** Changing settings, users and roles, and deleting all keys at once. */
        ADMIN,
        /** Redis commands and channels. A user with such a grant can use no others, and no HTTP. */
        REDIS;

        boolean hasPrefix() {
            return this == READ || this == WRITE || this == REDIS;
        }
    }

    /** Parses the format of {@link #text}. */
    public static Optional<Grant> parse(String text) {
        int colon = text.indexOf(':');
        String kindName = colon < 0 ? text : text.substring(0, colon);
        for (Kind kind : Kind.values()) {
            if (kindName.equals(kind.name().toLowerCase(Locale.ROOT)) && kind.hasPrefix() == colon >= 0) {
                return Optional.of(new Grant(kind, text.substring(colon < 0 ? text.length() : colon + 1)))
                        .filter(grant -> kind != Kind.REDIS
                                || RedisRules.parse(grant.prefix()).isPresent());
            }
        }
        return Optional.empty();
    }

    /** Whether the prefix is longer than any key. */
    boolean isTooLong() {
        return Bytes.utf8(prefix).length() > Limits.MAX_KEY_BYTES;
    }

    public String text() {
        String kindName = kind.name().toLowerCase(Locale.ROOT);
        return kind.hasPrefix() ? kindName + ':' + prefix : kindName;
    }
}

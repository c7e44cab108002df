package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * One permission of a role, as it is stored. {@link GrantSyntax} has the form that users write and see.
 *
 * @param prefix the encoded {@link KeyPrefix} of a read or write grant; the {@link RedisRules} of a Redis grant; always empty
 *     for other kinds
 */
public record Grant(Kind kind, String prefix) {
    public static final int MAX_PREFIX_BYTES = 4_096;

    static final Bytes FUNCTIONS = InternalRecord.FUNCTIONS.in(Database.SHARDED);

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
        REDIS,
        /** Allows nothing. It keeps one selector of a user as {@code ACL SETUSER} has left it, for the next such command. */
        ACL;

        boolean hasPrefix() {
            return this == READ || this == WRITE || this == REDIS || this == ACL;
        }
    }

    /** @param keys with a prefix in UTF-8 */
    public static Grant of(Kind kind, KeyPrefix keys) {
        return new Grant(kind, keys.encode().asUtf8().orElseThrow());
    }

    public static Grant ofFunctions(Kind kind) {
        return of(kind, KeyPrefix.of(Database.SHARDED, FUNCTIONS));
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

    public boolean hasKeys() {
        return kind == Kind.READ || kind == Kind.WRITE;
    }

    /** Valid if it {@link #hasKeys}. */
    public KeyPrefix keys() {
        return KeyPrefix.decode(Bytes.utf8(prefix));
    }

    public boolean namesFunctions() {
        return hasKeys() && keys().stored().equals(FUNCTIONS);
    }

    /** Returns grants with the same reach, each for one database, for the functions, or for everything. */
    public Stream<Grant> parts() {
        if (!hasKeys() || keys().stored().isEmpty()) {
            return Stream.of(this);
        }
        KeyPrefix keys = keys();
        Stream<Grant> others = keys.spansDatabases()
                ? Database.UNSHARDED.stream()
                        .map(KeyPrefix::of)
                        .filter(keys::covers)
                        .map(each -> of(kind, each))
                : Stream.ofNullable(keys.covers(FUNCTIONS) ? ofFunctions(kind) : null);
        return Stream.concat(Stream.of(of(kind, new KeyPrefix(keys.stored(), false))), others);
    }

    /** Replaces the numbers in the {@code db=} rules of a Redis grant. */
    Grant renumbered(IntUnaryOperator mapping) {
        return kind == Kind.REDIS ? new Grant(kind, PatternRules.renumbered(prefix, mapping)) : this;
    }

    public boolean exceedsLimit() {
        return Bytes.utf8(prefix).length() > MAX_PREFIX_BYTES;
    }

    /** The stored form, such as {@code read:app/}, {@code monitor} or {@code redis:+@read}. */
    public String text() {
        String kindName = kind.name().toLowerCase(Locale.ROOT);
        return kind.hasPrefix() ? kindName + ':' + prefix : kindName;
    }
}

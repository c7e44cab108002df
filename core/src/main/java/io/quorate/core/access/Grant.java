package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import java.util.Locale;
import java.util.Optional;

/**
 * One thing that a role allows, written {@code read:app/}, {@code write:app/}, {@code monitor} or {@code admin}.
 *
 * @param prefix what the keys begin with, empty for all of them; empty if the grant is not about keys
 */
public record Grant(Kind kind, String prefix) {
    /** What is allowed. */
    public enum Kind {
        /** Reading, listing, counting and watching keys. */
        READ,
        /** Changing keys, and all that {@link #READ} allows. */
        WRITE,
        /** Seeing metrics and how the cluster stands. */
        MONITOR,
        /** Changing settings, users and roles, and deleting all keys at once. */
        ADMIN;

        boolean hasPrefix() {
            return this == READ || this == WRITE;
        }
    }

    /** Reads a grant off its text. */
    public static Optional<Grant> parse(String text) {
        int colon = text.indexOf(':');
        String word = colon < 0 ? text : text.substring(0, colon);
        for (Kind kind : Kind.values()) {
            if (word.equals(kind.name().toLowerCase(Locale.ROOT)) && kind.hasPrefix() == colon >= 0) {
                return Optional.of(new Grant(kind, text.substring(colon < 0 ? text.length() : colon + 1)));
            }
        }
        return Optional.empty();
    }

    /** Whether no key could begin like that. */
    boolean isTooLong() {
        return Bytes.utf8(prefix).length() > Limits.MAX_KEY_BYTES;
    }

    /** The grant as people write it. */
    public String text() {
        String word = kind.name().toLowerCase(Locale.ROOT);
        return kind.hasPrefix() ? word + ':' + prefix : word;
    }
}

package io.quorate.core.transaction;

import io.quorate.api.Bytes;

/** What a transaction may do with a key, and what it must know about it. */
public record KeyUse(Bytes key, Access access, Need need) {
    /** Each includes the earlier ones. Their order is part of the formats. */
    public enum Access {
        READ,
        /** Removes the key or some of its elements, or changes its TTL. Allowed on a full disk. */
        DELETE,
        WRITE
    }

    /** Each includes the earlier ones. Their order is part of the formats. */
    public enum Need {
        /** The key is only overwritten, so it may be reported as absent unless it owns pages. */
        NOTHING,
        /** Its existence, revision and TTL. */
        VERSION,
        VALUE
    }

    public boolean changes() {
        return access != Access.READ;
    }

    KeyUse union(KeyUse other) {
        return new KeyUse(
                key,
                access.compareTo(other.access) > 0 ? access : other.access,
                need.compareTo(other.need) > 0 ? need : other.need);
    }
}

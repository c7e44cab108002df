package io.quorate.core.redis;

/**
 * What a command, transaction or script does to the size of the data. It decides what runs on a nearly full disk,
 * and in a database at its size limit.
 */
public enum SpaceUse {
    /** It reads, deletes keys or changes their TTLs. */
    NONE,
    /** It removes elements from collections. */
    REMOVES,
    /** It moves or hands out existing data, or is a script with {@code allow-oom}. As in Redis, no size limit refuses it. */
    REARRANGES,
    /** It takes elements and also adds data, as the consumer of a queue does to record its progress. */
    CONSUMES,
    ADDS;

    /** Returns the use of an atomic command that has commands of both kinds. */
    public SpaceUse and(SpaceUse other) {
        if (this == other || other == NONE) {
            return this;
        }
        return this == NONE ? other : isLimited() || other.isLimited() ? CONSUMES : REARRANGES;
    }

    public boolean mayAdd() {
        return this == REARRANGES || isLimited();
    }

    /** Whether a database at its size limit may refuse it: Redis's flag {@code denyoom}. */
    public boolean isLimited() {
        return this == CONSUMES || this == ADDS;
    }
}

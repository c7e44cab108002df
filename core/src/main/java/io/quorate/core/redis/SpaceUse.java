package io.quorate.core.redis;

/** What a command, transaction or script does to the size of the data. It decides what runs on a nearly full disk. */
public enum SpaceUse {
    /** It reads, deletes keys or changes their TTLs. */
    NONE,
    /** It removes elements from collections. */
    REMOVES,
    /** It takes elements and also adds data, as the consumer of a queue does to record its progress. */
    CONSUMES,
    ADDS;

    /** Returns the use of an atomic command that has commands of both kinds. */
    public SpaceUse and(SpaceUse other) {
        return this == other || other == NONE ? this : this == NONE ? other : CONSUMES;
    }

    public boolean mayAdd() {
        return this == CONSUMES || this == ADDS;
    }
}

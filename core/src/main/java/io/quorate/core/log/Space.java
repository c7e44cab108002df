package io.quorate.core.log;

/** The parts of a partition's state, each with keys of its own. */
public enum Space {
    /** The records that clients store. */
    KEYS(1),
    /** Idempotency keys with the outcomes of their writes, and sessions; see {@link IdempotencyIds}. */
    IDEMPOTENCY(2);

    private final int code;

    Space(int code) {
        this.code = code;
    }

    /**
     * The space's number on disk and on the wire, 1 to 127. It never changes, and ascends in the order of the
     * constants.
     */
    public int code() {
        return code;
    }
}

package io.quorate.core.log;

/** The key spaces of a partition. */
public enum Space {
    /** The records that clients store. */
    KEYS(1),
    /** Quorate's own records: outcomes for retries, sessions, intents, decisions and a setting; see {@link SystemKeys}. */
    SYSTEM(2),
    /** The pages of Redis collections; see {@link PageKeys}. */
    PAGES(3);

    private final int code;

    Space(int code) {
        this.code = code;
    }

    /** Whether the space holds clients' data, which a clear removes and a backup restores. */
    public boolean isClientData() {
        return this != SYSTEM;
    }

    /** Returns the stored code, 1 to 127. Codes never change, and count up in declaration order. */
    public int code() {
        return code;
    }
}

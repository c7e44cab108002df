package io.quorate.api;

/** An operation in a write request. The leader evaluates it and logs only its effects. */
public sealed interface Command {
    /** Returns the key to which the command applies. */
    Bytes key();

    /** Returns the precondition; if it fails, the command has no effect. */
    default Condition condition() {
        return Condition.ALWAYS;
    }

    /** Stores the value if the condition holds. */
    record Put(Bytes key, Value value, Condition condition, Lifetime lifetime) implements Command {
        /** Stores the value unconditionally, without a TTL. */
        public Put(Bytes key, Value value) {
            this(key, value, Condition.ALWAYS, Lifetime.FOREVER);
        }
    }

    /** Deletes the key if it exists and the condition holds. */
    record Delete(Bytes key, Condition condition) implements Command {
        /** Deletes the key unconditionally. */
        public Delete(Bytes key) {
            this(key, Condition.ALWAYS);
        }
    }

    /**
     * Increments the key's integer value; a missing key counts as 0. The value form and the TTL are preserved.
     *
     * @param amount may be negative
     */
    record Add(Bytes key, long amount, Condition condition) implements Command {
        /** Increments the value unconditionally. */
        public Add(Bytes key, long amount) {
            this(key, amount, Condition.ALWAYS);
        }
    }

    /** Like Redis's EXPIRE and PERSIST: changes the key's TTL, but not its value, if the key exists and the condition holds. */
    record Retime(Bytes key, Lifetime lifetime, Condition condition) implements Command {}

    /** Reads the key if the condition holds. It sees the effects of earlier commands in the same write. */
    record Get(Bytes key, Condition condition) implements Command {
        /** Reads the key unconditionally. */
        public Get(Bytes key) {
            this(key, Condition.ALWAYS);
        }
    }

    /**
     * Opens a new {@link Session} on the key's partition. It changes no key and is not idempotent.
     *
     * @param key any key of the partition
     */
    record OpenSession(Bytes key) implements Command {}

    /**
     * Atomically deletes all keys of the key's partition.
     *
     * @param key any key of the partition; it need not exist
     */
    record Clear(Bytes key) implements Command {}

    /**
     * Stores a record from another cluster or an import if it is newer than the local one (last writer wins).
     *
     * @param originTimeMillis the write time at the origin; {@link #ONLY_IF_ABSENT} to write only if the key is missing
     * @param origin where the record was written; breaks ties between equal times
     */
    record Replicate(Bytes key, Value value, long originTimeMillis, String origin) implements Command {
        /** Marks a record whose write time is unknown. */
        public static final long ONLY_IF_ABSENT = Long.MIN_VALUE;
    }
}

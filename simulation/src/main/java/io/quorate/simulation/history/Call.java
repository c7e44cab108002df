package io.quorate.simulation.history;

/** A client request on one key. */
public sealed interface Call {
    record Read() implements Call {}

    /** Stores the value unconditionally. */
    record Put(String value) implements Call {}

    /** Deletes the key if it exists. */
    record Delete() implements Call {}

    /** Stores the value if the key has the expected version. */
    record PutIf(Version expected, String value) implements Call {}

    /** Deletes the key if it has the expected version. */
    record DeleteIf(Version expected) implements Call {}

    /** Atomically adds to the stored integer. A missing key counts as 0. */
    record Add(long amount) implements Call {}
}

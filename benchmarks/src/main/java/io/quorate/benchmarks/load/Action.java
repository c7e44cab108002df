package io.quorate.benchmarks.load;

/** The operation types of a workload. */
enum Action {
    GET,
    PUT,
    /** Writes a new key. */
    INSERT,
    SCAN,
    /** A read-modify-write, counted as one operation. */
    READ_THEN_WRITE
}

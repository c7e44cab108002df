package io.quorate.acceptance.fuzz;

/** The fuzzing strategies. */
enum RequestKind {
    /** Random combinations of the API's methods, paths, parameters, headers and bodies. */
    MIXED,
    /** Like {@link #MIXED}, with random bytes changed, inserted or deleted. */
    DAMAGED,
    /** Like {@link #MIXED}, but the connection is reset in the middle of a request. */
    CUT,
    /** A mutated path or query: percent-encoding, NUL, dots, slashes. */
    CODED,
    /** A mutated JSON body. */
    JSON,
    /** Malformed chunked encoding. */
    CHUNKED,
    /** A Content-Length that is huge, negative, duplicated or wrong. */
    LENGTHS,
    /** Request lines, headers and bodies that exceed the limits. */
    OVERSIZE
}

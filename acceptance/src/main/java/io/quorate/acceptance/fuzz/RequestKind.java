package io.quorate.acceptance.fuzz;

/** The fuzzing strategies. */
enum RequestKind {
    /** Random combinations of the API's methods, paths, parameters, headers and bodies. */
    MIXED(4),
    /** A mutated JSON body. */
    JSON(2),
    /** A mutated path or query: percent-encoding, NUL, dots, slashes. */
    CODED(2),
    /** Like {@link #MIXED}, with random bytes changed, inserted or deleted. */
    DAMAGED(1),
    /** Like {@link #MIXED}, but the connection is reset in the middle of a request. */
    CUT(1),
    /** Malformed chunked encoding. */
    CHUNKED(1),
    /** A Content-Length that is huge, negative, duplicated or wrong. */
    LENGTHS(1),
    /** Request lines, headers and bodies that exceed the limits. */
    OVERSIZE(1);

    /** The relative frequency. */
    final int weight;

    RequestKind(int weight) {
        this.weight = weight;
    }

    /**
     * Whether the server must answer each request, up to the last with {@code Connection: close}. Otherwise the
     * request boundaries are ambiguous, so the client closes after a short idle time.
     */
    boolean isWellFramed() {
        return this == MIXED || this == JSON || this == CODED;
    }
}

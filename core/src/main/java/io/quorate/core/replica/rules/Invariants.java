package io.quorate.core.replica.rules;

/** Checks invariants. A violation is a bug, and stops the process before it can corrupt data. */
public final class Invariants {
    private Invariants() {}

    public static void check(boolean holds, String violation) {
        if (!holds) {
            throw new IllegalStateException("invariant violated: " + violation);
        }
    }
}

package io.quorate.simulation.machine;

/** Something happened that must never happen. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Invariant invariant;

    public Violation(Invariant invariant, String message) {
        super(message);
        this.invariant = invariant;
    }

    /** The promise that was broken. */
    public Invariant invariant() {
        return invariant;
    }
}

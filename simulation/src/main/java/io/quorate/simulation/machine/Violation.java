package io.quorate.simulation.machine;

/** Thrown when an invariant is violated. */
public final class Violation extends RuntimeException {
    private final Invariant invariant;

    public Violation(Invariant invariant, String message) {
        super(message);
        this.invariant = invariant;
    }

    public Invariant invariant() {
        return invariant;
    }
}

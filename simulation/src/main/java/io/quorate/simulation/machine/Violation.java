package io.quorate.simulation.machine;

/** Thrown when an invariant is violated. */
public final class Violation extends RuntimeException {
    private final Invariant invariant;

    public Violation(Invariant invariant, String message) {
        super(message);
        this.invariant = invariant;
    }

    /** Reports a request that has failed, if it had to succeed. */
    public static void requireFaults(boolean faultFree, Object request, Object response) {
        if (faultFree) {
            throw new Violation(Invariant.CALM_SUCCEEDS, "without faults, %s returned %s".formatted(request, response));
        }
    }

    public Invariant invariant() {
        return invariant;
    }
}

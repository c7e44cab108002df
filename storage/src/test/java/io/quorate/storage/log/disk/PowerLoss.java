package io.quorate.storage.log.disk;

/** Thrown when the simulated machine loses power. */
public final class PowerLoss extends RuntimeException {
    private static final long serialVersionUID = 1;

    public PowerLoss() {
        super("power lost");
    }
}

package io.quorate.benchmarks.load;

import java.util.function.BooleanSupplier;

/** Observes the measured interval of a load. Called on the load generator's thread. */
public interface MeasurementListener {
    /** A listener that does nothing. */
    MeasurementListener NONE = new MeasurementListener() {};

    static MeasurementListener until(BooleanSupplier isOver) {
        return new MeasurementListener() {
            @Override
            public boolean shouldStop() {
                return isOver.getAsBoolean();
            }
        };
    }

    /** Called when the warm-up ends. */
    default void onStart() {}

    /** Called when no more requests will be sent. */
    default void onEnd() {}

    /** Whether the load should stop early. */
    default boolean shouldStop() {
        return false;
    }
}

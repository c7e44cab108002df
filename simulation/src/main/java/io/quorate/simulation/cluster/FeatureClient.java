package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.util.Optional;
import java.util.function.Function;

/** The clients of one or more {@link Feature features}, with the checks of their responses. */
public interface FeatureClient {
    /**
     * Returns the share of a run's operations that these clients ask for; 0 if their features are off. If many features are
     * on, all clients get proportionally less.
     */
    double share();

    /** Sends some requests to the worker. If {@code faultFree}, they must succeed. */
    void operate(SimulatedWorker worker, boolean faultFree);

    /** Checks a restore. The function returns the record of a stored key, even if it has expired. */
    default void checkRestored(Function<Bytes, Optional<Record>> restored) {}

    /** Lets time pass, without faults, until the work of these clients is done. It is called in every run. */
    default void awaitEnd() {}

    /** Checks the whole run, after all clients have ended. It is called in every run. */
    default void check() {}
}

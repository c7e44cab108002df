package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import java.util.List;
import java.util.function.Consumer;

/** A key-value store with four workers and one or two keys, which records its own run. */
interface Model {
    String KEY = "a";

    /** Of two partitions, this key is in the other one. */
    String SECOND_KEY = "z";

    /** The timeout of a call at a worker. */
    long TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    /** The latency of a slow link or disk. */
    long SLOW_MICROS = 1_000_000;

    LabNetwork links();

    /** Every write changes all of these keys in the same way. */
    default List<String> keys() {
        return List.of(KEY);
    }

    /** The key whose partition is recorded. */
    default String shownKey() {
        return KEY;
    }

    /** Applies an action to a worker, which must be in a suitable state: a disk is replaced only while it is down. */
    void inject(Click.Kind kind, String worker);

    /** Whether the worker has a backup that can be restored. */
    boolean hasBackup(String worker);

    /** Kills the controller, or starts it again. */
    void runController(boolean isUp);

    /** Changes the number of replicas at once, if the model can. */
    default void replicate(int count) {}

    default void linkRepaired(String from, String to) {}

    /** Sends a call to a worker that is not down. The callback runs at most once. Only a read uses the key. */
    void submit(String worker, String key, Call call, Consumer<Result> response);

    void watch(String worker);

    /** Records the changes that a click caused. */
    void capture();
}

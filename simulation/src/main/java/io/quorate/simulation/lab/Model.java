package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import java.util.function.Consumer;

/** A store of four workers and one key, by some set of rules. It films itself. */
interface Model {
    /** The one key. */
    String KEY = "a";

    /** After this long a worker gives up a call. */
    long TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    /** How long a slow line or disk takes. */
    long SLOW_MICROS = 1_000_000;

    LabNetwork links();

    /** Does one thing to a worker that is in the state for it: a disk is changed only while its worker is down. */
    void inject(Click.Kind kind, String worker);

    /** Whether a worker has a backup that can be put back. */
    boolean hasBackup(String worker);

    /** A line carries messages again. */
    default void linkRepaired(String from, String to) {}

    /** Gives a call to a worker that is not down. It is answered at most once. */
    void submit(String worker, Call call, Consumer<Result> answer);

    /** Watches the key through that worker from now on. */
    void watch(String worker);

    /** Films what a click has changed. */
    void capture();
}

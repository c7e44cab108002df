package io.quorate.acceptance.torture.client;

import java.util.Map;

/** Clients whose calls are not in the history, because they check their own. Closing stops them. */
interface CheckedWorkload extends AutoCloseable {
    void start(long seed);

    /** Checks the final state. The clients must be stopped and the cluster healthy. */
    void check();

    /** Returns the number of calls by outcome, or of other events. */
    Map<String, Long> counts();

    @Override
    void close();
}

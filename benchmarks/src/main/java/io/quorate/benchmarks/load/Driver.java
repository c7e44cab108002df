package io.quorate.benchmarks.load;

import java.time.Duration;

/** Runs a workload against a server. */
interface Driver {
    /**
     * Sends requests until the workload is finished and all responses have arrived.
     *
     * @param concurrency the number of connections and their pipeline depth
     * @param timeout the timeout of the whole run
     * @throws LostServerException if the server is unreachable or unresponsive, or the timeout expires
     */
    void run(Workload workload, Load concurrency, Duration timeout);
}

package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LoadGenerator;
import java.util.List;

/** A store that the benchmark runs on this machine. */
public interface Store extends AutoCloseable {
    /** Returns the load generator for a subject. All generators of a store share the acknowledged writes. */
    LoadGenerator generator(Subject subject);

    List<ProcessHandle> processes();

    String version();

    /** Stops all servers and keeps their data. */
    @Override
    void close();
}

package io.quorate.benchmarks.command;

/** The values of {@code --protocol}. */
enum Protocol {
    redis,
    http;

    /** Returns the offset from a worker's HTTP port to its port for this protocol. */
    int portOffset() {
        return this == redis ? -1_000 : 0;
    }
}

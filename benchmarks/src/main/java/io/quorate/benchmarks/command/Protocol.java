package io.quorate.benchmarks.command;

/** How Quorate is asked, as it is named on the command line. */
enum Protocol {
    redis,
    http,
    client;

    /** From a worker's HTTP port to that of this protocol. */
    int portOffset() {
        return this == redis ? -1_000 : 0;
    }
}

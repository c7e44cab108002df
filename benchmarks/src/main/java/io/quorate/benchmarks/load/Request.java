package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;

/** A request in flight. Instances are reused to avoid allocation. */
final class Request {
    Action action = Action.GET;
    int key;

    /** The sequence number of the write. */
    long stamp;

    /** The lowest stamp that a read may return once this write is acknowledged. */
    long generation;

    /** The send time. */
    long startNanos;

    /** The stamp of the value that was read. */
    long found = Content.NO_STAMP;
}

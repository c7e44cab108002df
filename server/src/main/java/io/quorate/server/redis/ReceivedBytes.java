package io.quorate.server.redis;

/** Counts the bytes of unfinished commands over all connections of a worker. Used on the event loop only. */
final class ReceivedBytes {
    private final long limit;
    private long bytes;

    ReceivedBytes(long limit) {
        this.limit = limit;
    }

    void adjust(int more) {
        bytes += more;
    }

    boolean exceedsLimit() {
        return bytes > limit;
    }
}

package io.quorate.server.redis;

/** Counts the bytes of partially received commands across all connections of a worker. Confined to the event loop. */
final class InputBufferUsage {
    private final long limit;
    private long bytes;

    InputBufferUsage(long limit) {
        this.limit = limit;
    }

    void adjust(int more) {
        bytes += more;
    }

    boolean exceedsLimit() {
        return bytes > limit;
    }
}

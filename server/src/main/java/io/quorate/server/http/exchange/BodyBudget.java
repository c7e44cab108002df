package io.quorate.server.http.exchange;

/** Limits the total size of the request bodies that one server is receiving. */
final class BodyBudget {
    private final long maxBytes;
    private long bytes;

    BodyBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns false if the reservation would exceed the limit. */
    boolean reserve(int more) {
        if (bytes + more > maxBytes) {
            return false;
        }
        bytes += more;
        return true;
    }

    void release(int taken) {
        bytes -= taken;
    }
}

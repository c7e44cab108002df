package io.quorate.server.http.exchange;

/** The bytes of bodies that are being received at once by one front end. */
final class BodyBudget {
    private final long maxBytes;
    private long bytes;

    BodyBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reserves so many bytes; false when that would be too many. */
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

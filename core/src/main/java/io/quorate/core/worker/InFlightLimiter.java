package io.quorate.core.worker;

import java.util.Optional;

/** Counts what a gateway has taken and not answered, and limits it. */
final class InFlightLimiter {
    /** The most requests, not counting watches. */
    static final int MAX_REQUESTS = 8_192;

    /** The most watches, which wait for news and cost next to nothing meanwhile. */
    private static final int MAX_WATCHES = 65_536;

    private final long maxBytes;
    private int requests;
    private int watches;
    private long bytes;

    InFlightLimiter(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Counts the request, or says why there is no room for it. If no other write is under way, a write is taken however
     * large it is.
     */
    Optional<String> acquire(GatewayRequest request) {
        int count = request.isWatch() ? watches : requests;
        int limit = request.isWatch() ? MAX_WATCHES : MAX_REQUESTS;
        if (count >= limit) {
            return Optional.of("this worker has " + limit + " requests under way");
        }
        if (request.isWrite() && bytes > 0 && bytes + request.bytes > maxBytes) {
            return Optional.of("this worker has " + bytes + " bytes of writes under way");
        }
        change(request, 1);
        return Optional.empty();
    }

    void release(GatewayRequest request) {
        change(request, -1);
    }

    private void change(GatewayRequest request, int delta) {
        watches += request.isWatch() ? delta : 0;
        requests += request.isWatch() ? 0 : delta;
        bytes += delta * request.bytes;
    }
}

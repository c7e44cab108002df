package io.quorate.core.worker;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Budget;
import java.util.Optional;

/** Limits the number and size of a gateway's in-flight requests. */
final class InFlightLimiter {
    static final int MAX_REQUESTS = 8_192;

    /** Watches have a separate limit, because they cost almost nothing while they wait. */
    private static final int MAX_WATCHES = 65_536;

    private final long maxBytes;
    private int requests;
    private int watches;
    private long bytes;

    InFlightLimiter(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Counts the request, or returns why it is rejected. A write of any size is admitted if no other is in flight. */
    Optional<String> acquire(GatewayRequest request) {
        int count = request.isLightweight() ? watches : requests;
        int limit = request.isLightweight() ? MAX_WATCHES : MAX_REQUESTS;
        if (count >= limit) {
            return Optional.of("this worker has " + limit + " requests in flight");
        }
        if (request.isWrite() && bytes > 0 && bytes + countedBytes(request) > maxBytes) {
            return Optional.of("this worker has " + bytes + " bytes of writes in flight");
        }
        change(request, 1);
        return Optional.empty();
    }

    void release(GatewayRequest request) {
        change(request, -1);
    }

    private void change(GatewayRequest request, int delta) {
        watches += request.isLightweight() ? delta : 0;
        requests += request.isLightweight() ? 0 : delta;
        bytes += delta * countedBytes(request);
    }

    /** CLIENT_MEMORY limits a large Redis request, which must not keep out the writes to other partitions. */
    private static long countedBytes(GatewayRequest request) {
        return request.request instanceof ClientRequest.Redis
                ? Math.min(request.bytes, Budget.MAX_CHANGED_BYTES)
                : request.bytes;
    }
}

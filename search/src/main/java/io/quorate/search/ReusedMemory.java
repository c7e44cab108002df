package io.quorate.search;

import io.quorate.core.redis.Budget;

/** Lets the queries of a request reserve the same memory one after another. A reservation lasts until the request ends. */
final class ReusedMemory implements Budget.Allowance {
    private final Budget.Allowance request;
    private long reservedBytes;
    private long keptBytes;
    private long usedBytes;

    ReusedMemory(Budget.Allowance request) {
        this.request = request;
    }

    /** Ends a query, of which only its reply remains. */
    void keepOnly(long replyBytes) {
        keptBytes += replyBytes;
        usedBytes = keptBytes;
    }

    @Override
    public boolean reserve(long bytes) {
        long missing = usedBytes + bytes - reservedBytes;
        if (missing > 0 && !request.reserve(missing)) {
            return false;
        }
        reservedBytes += Math.max(0, missing);
        usedBytes += bytes;
        return true;
    }

    @Override
    public long maxWork() {
        return request.maxWork();
    }

    @Override
    public boolean isCancelled() {
        return request.isCancelled();
    }
}

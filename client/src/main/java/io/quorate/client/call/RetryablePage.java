package io.quorate.client.call;

import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ReadReplies;
import io.quorate.client.protocol.Scope;
import java.util.Optional;

/** A page of a listing. If the response is too large, the page is requested again with fewer keys. */
final class RetryablePage extends RetryableRead<PageResult> {
    /**
     * The size limit of a page, as a multiple of the limit for one read. A worker's page holds up to 4 MiB of keys and
     * values, plus JSON overhead.
     */
    static final int BODY_FACTOR = 8;

    private final Scope scope;
    private final ListOptions options;

    private int keys;

    /** Squared after each use: a worker caps a page by bytes, so a much smaller limit may return the same page. */
    private long divisor = 4;

    RetryablePage(Scope scope, ListOptions options) {
        super(
                KeyRequests.page(options, options.pageSize()),
                Kind.LINEARIZABLE,
                response -> ReadReplies.page(scope, response, options.from()),
                PageResult.NotServed::new);
        this.scope = scope;
        this.options = options;
        this.keys = options.pageSize();
    }

    @Override
    public WireRequest request() {
        return scope.select(KeyRequests.page(options, keys));
    }

    @Override
    public Optional<PageResult> onReply(WireReply reply) {
        if (reply instanceof WireReply.TooLarge && keys > 1) {
            keys = (int) Math.max(1, keys / divisor);
            divisor *= divisor;
            return Optional.empty();
        }
        return super.onReply(reply);
    }

    @Override
    public boolean retriesImmediately(WireReply reply) {
        return reply instanceof WireReply.TooLarge;
    }

    @Override
    public int maxBodyBytes(int maxResponseBytes) {
        return (int) Math.min(Integer.MAX_VALUE, (long) maxResponseBytes * BODY_FACTOR);
    }
}

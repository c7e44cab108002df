package io.quorate.client.call;

import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ReadReplies;
import java.util.Optional;

/** A page of a listing. If the response is too large, the page is requested again with fewer keys. */
final class RetryablePage implements Retryable<PageResult> {
    /**
     * The size limit of a page, as a multiple of the limit for one read. A worker's page holds up to 4 MiB of keys and
     * values, plus JSON overhead.
     */
    static final int BODY_FACTOR = 8;

    /** The number of keys is divided by this for the next attempt. */
    private static final int SHRINK = 4;

    private final ListOptions options;
    private final RetryableRead<PageResult> read;
    private int keys;

    RetryablePage(ListOptions options) {
        this.options = options;
        this.keys = options.pageSize();
        this.read = new RetryableRead<>(
                request(), false, response -> ReadReplies.page(response, options.from()), PageResult.NotServed::new);
    }

    @Override
    public WireRequest request() {
        return KeyRequests.page(options, keys);
    }

    @Override
    public Optional<PageResult> onReply(WireReply reply) {
        if (reply instanceof WireReply.TooLarge && keys > 1) {
            keys = Math.max(1, keys / SHRINK);
            return Optional.empty();
        }
        return read.onReply(reply);
    }

    @Override
    public PageResult finalResult() {
        return read.finalResult();
    }

    @Override
    public PageResult rejected(Refusal why) {
        return read.rejected(why);
    }

    @Override
    public int maxBodyBytes(int maxResponseBytes) {
        return (int) Math.min(Integer.MAX_VALUE, (long) maxResponseBytes * BODY_FACTOR);
    }
}

package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.timing.Deadline;
import java.util.Optional;

/**
 * A call that is sent again until it has a result: what the attempts have shown so far, and when that is enough.
 *
 * <p>It neither sends nor waits. Used by one thread.
 */
interface Retryable<T> extends ClientCall<T> {
    /** The request that the next attempt sends. */
    WireRequest request();

    /** Takes in what came of an attempt; answers the result if no other attempt is needed. */
    Optional<T> onReply(WireReply reply);

    /** The result when there will be no other attempt. */
    T finalResult();

    @Override
    default T run(Context context, Bytes key, Deadline deadline) {
        return context.retryLoop().run(key, this, deadline);
    }

    /**
     * The longest body of an answer that is taken.
     *
     * @param maxResponseBytes the longest of an answer to a read or a write of one key
     */
    default int maxBodyBytes(int maxResponseBytes) {
        return maxResponseBytes;
    }

    /** Whether one attempt may take all the time that is left for the call. */
    default boolean isLongRunning() {
        return false;
    }

    /** Whether any replica answers it as well as the leader does. */
    default boolean isForAnyReplica() {
        return false;
    }
}

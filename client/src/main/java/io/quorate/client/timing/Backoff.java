package io.quorate.client.timing;

import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;

/**
 * How long to wait between two attempts. The wait doubles each time, up to a cap, and is cut at random by up to a half, so
 * that clients that failed together do not come back together. It is added to the time that an answer demands.
 *
 * @param firstMillis the longest wait after the first attempt
 * @param capMillis the longest wait after any attempt
 */
public record Backoff(long firstMillis, long capMillis) {
    /** The rule for calls. */
    public static final Backoff CALLS = new Backoff(20, 500);

    /** The rule for watches, which have no deadline. */
    public static final Backoff WATCHES = new Backoff(20, 2_000);

    /** No attempt begins with less time left than this: cut short, it could only turn a known fate into an unknown one. */
    public static final long MIN_ATTEMPT_MILLIS = 50;

    private static final int MAX_DOUBLINGS = 20;

    /**
     * The time to wait in milliseconds.
     *
     * @param attemptsMade at least 1
     * @param retryAfterMillis what the answer demands, 0 for nothing
     * @param random from 0 (inclusive) to 1 (exclusive)
     */
    public long pauseMillis(int attemptsMade, long retryAfterMillis, double random) {
        long longest = Math.min(capMillis, firstMillis << Math.min(attemptsMade - 1, MAX_DOUBLINGS));
        return retryAfterMillis + longest / 2 + (long) (random * (longest - longest / 2));
    }

    /** The wait that the answer demands, in milliseconds, 0 for none; dates are ignored, as no part of Quorate sends one. */
    public static long retryAfterMillis(WireReply reply) {
        return reply instanceof WireReply.Response response
                ? response.headers()
                        .first(Header.RETRY_AFTER)
                        .filter(seconds -> seconds.matches("\\d{1,9}"))
                        .map(seconds -> Long.parseLong(seconds) * 1_000)
                        .orElse(0L)
                : 0;
    }
}

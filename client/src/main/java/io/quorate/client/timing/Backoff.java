package io.quorate.client.timing;

import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;

/**
 * Exponential backoff with jitter. The pause doubles up to a cap, and is shortened at random by up to half, so that
 * clients that failed together do not retry together. It is added to any {@code Retry-After} delay.
 *
 * @param firstMillis the maximum pause after the first attempt
 * @param capMillis the maximum pause after any attempt
 */
public record Backoff(long firstMillis, long capMillis) {
    public static final Backoff CALLS = new Backoff(20, 500);

    /** Watches have no deadline, so they back off further. */
    public static final Backoff WATCHES = new Backoff(20, 2_000);

    /**
     * No attempt starts with less time left: if it were cut short, it could only turn a known outcome into an unknown
     * one.
     */
    public static final long MIN_ATTEMPT_MILLIS = 50;

    private static final int MAX_DOUBLINGS = 20;

    /**
     * Returns the pause before the next attempt.
     *
     * @param attemptsMade at least 1
     * @param retryAfterMillis the delay that the server requested, or 0
     * @param random from 0 (inclusive) to 1 (exclusive)
     */
    public long pauseMillis(int attemptsMade, long retryAfterMillis, double random) {
        long longest = Math.min(capMillis, firstMillis << Math.min(attemptsMade - 1, MAX_DOUBLINGS));
        return retryAfterMillis + longest / 2 + (long) (random * (longest - longest / 2));
    }

    /**
     * Returns the {@code Retry-After} delay, or 0. HTTP dates are ignored, because Quorate never sends them.
     */
    public static long retryAfterMillis(WireReply reply) {
        return reply instanceof WireReply.Response response
                ? response.header(Header.RETRY_AFTER)
                        .filter(seconds -> seconds.matches("\\d{1,9}"))
                        .map(seconds -> Long.parseLong(seconds) * 1_000)
                        .orElse(0L)
                : 0;
    }
}

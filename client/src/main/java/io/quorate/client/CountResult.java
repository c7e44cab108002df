package io.quorate.client;

/**
 * The result of counting keys.
 *
 * <pre>{@code
 * if (client.count(Bytes.utf8("user/")) instanceof CountResult.Counted(long users)) {
 *     show(users);
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface CountResult {
    /**
     * Returns the number of keys.
     *
     * @throws QuorateException if the request failed
     */
    default long orThrow() {
        if (this instanceof NotServed failed) {
            throw new QuorateException(failed.why());
        }
        return ((Counted) this).count();
    }

    /** The number of keys. Each partition is counted at a different point in time. */
    record Counted(long count) implements CountResult {}

    /**
     * The count failed or timed out.
     *
     * @param why the most recent error
     */
    record NotServed(Refusal why) implements CountResult {}
}

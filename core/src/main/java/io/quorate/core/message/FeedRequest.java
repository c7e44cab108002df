package io.quorate.core.message;

/** Asks a partition's leader for pub/sub messages. Positions are valid on every later leader. */
public sealed interface FeedRequest {
    /** The timeout for a leader's reply, not counting the wait of a long poll. */
    int REPLY_TIMEOUT_MILLIS = 1_000;

    int partition();

    /** How long the leader may wait for something to report. */
    int waitMillis();

    /** The timeout with which the request must be submitted. */
    default long timeoutMillis() {
        return (long) waitMillis() + REPLY_TIMEOUT_MILLIS;
    }

    /** A long poll for the messages after an entry. */
    record Poll(int partition, long afterIndex, int waitMillis) implements FeedRequest {}

    /**
     * A long poll for the keys that change after an entry. Each is the channel of an empty message. The
     * position is gone if keys were flushed.
     */
    record ChangedKeys(int partition, long afterIndex, int waitMillis) implements FeedRequest {}

    /**
     * A linearizable read of the end of the committed log.
     *
     * @param agoMillis if not 0, asks for a position that precedes the messages of this much time
     */
    record FindEnd(int partition, long agoMillis) implements FeedRequest {
        @Override
        public int waitMillis() {
            return 0;
        }
    }
}

package io.quorate.server.wiring.worker;

/**
 * What a worker knows of damage in its store.
 *
 * @param damaged replicas of which something does not read back
 * @param bytesRead to look for more
 * @param scrubbedAtMillis when everything had been read last, on the wall clock; 0 when that was not yet
 */
public record StoreStats(int damaged, long bytesRead, long scrubbedAtMillis) {
    static final StoreStats NONE = new StoreStats(0, 0, 0);
}

package io.quorate.benchmarks.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;

/** Picks the further keys of a request with several. Not thread-safe. */
final class KeyPicker {
    /** Keys that differ here are in different partitions of any cluster that has more than one. */
    private final Partitioning halves = new Partitioning(2);

    private final int keys;

    /** @param keys the number of keys, which must not all be in one partition */
    KeyPicker(int keys) {
        this.keys = keys;
    }

    /** Returns the n-th random key for the write with this stamp. */
    int any(long stamp, int n) {
        return (int) ((Content.scatter(stamp * Byte.MAX_VALUE + n) >>> Integer.SIZE) % keys);
    }

    /** Returns the name of a random account in another partition. */
    String payee(int payer, long stamp) {
        int half = halves.of(Bytes.utf8(account(payer)));
        for (int n = 0; ; n++) {
            String other = account(any(stamp, n));
            if (halves.of(Bytes.utf8(other)) != half) {
                return other;
            }
        }
    }

    static String account(int number) {
        return "account-" + number;
    }
}

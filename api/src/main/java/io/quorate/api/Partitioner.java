package io.quorate.api;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The hash function of a cluster's {@link Partitioning}, which is fixed when the cluster is created. */
public enum Partitioner {
    /** The default: the first eight bytes of the SHA-256, unsigned, modulo the number of partitions. */
    SHA256,
    /** The {@linkplain Partitioning#slot hash slots} of Redis Cluster, divided into equal, contiguous ranges. */
    CRC16;

    /** Returns the partitioner with this name, in any letter case; empty if there is none. */
    public static Optional<Partitioner> parse(String name) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns the name in settings and in JSON: {@code sha256} or {@code crc16}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.quorate.core.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a database's acknowledged writes survive (ADR 144). The order is stored, and the names appear in heartbeats. */
public enum Durability {
    /** A write is acknowledged once its write quorum has synced it. */
    DURABLE,
    /** A write is acknowledged once its write quorum has handed it to the operating system. */
    RELAXED;

    public static Optional<Durability> parse(String label) {
        return Stream.of(values())
                .filter(each -> each.label().equalsIgnoreCase(label))
                .findFirst();
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

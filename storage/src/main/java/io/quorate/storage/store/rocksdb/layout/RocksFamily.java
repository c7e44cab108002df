package io.quorate.storage.store.rocksdb.layout;

import io.quorate.core.log.Space;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The column families. Their names are part of the on-disk format. */
public enum RocksFamily {
    /** Required by RocksDB; always empty. */
    UNUSED("default"),
    /** Client records and pages of collections, keyed by {@link DataKeys}. */
    DATA("data"),
    /** Idempotency records, keyed by {@link DataKeys}. */
    IDEMPOTENCY("remembered"),
    /** The expiry index for both: {@link ExpiryKeys} with empty values. */
    EXPIRY("expiry"),
    /** Store and replica metadata, keyed by {@link MetaKeys}. */
    META("meta");

    /** The column families whose keys start with a partition and a key generation. */
    public static final List<RocksFamily> GENERATIONS = List.of(DATA, IDEMPOTENCY, EXPIRY);

    private final String familyName;

    RocksFamily(String familyName) {
        this.familyName = familyName;
    }

    public static RocksFamily of(Space space) {
        return switch (space) {
            case KEYS, PAGES -> DATA;
            case SYSTEM -> IDEMPOTENCY;
        };
    }

    public static boolean isKnown(byte[] name) {
        String given = new String(name, StandardCharsets.UTF_8);
        return List.of(values()).stream().anyMatch(family -> family.familyName.equals(given));
    }

    public byte[] nameBytes() {
        return familyName.getBytes(StandardCharsets.UTF_8);
    }
}

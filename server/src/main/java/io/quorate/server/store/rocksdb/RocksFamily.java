package io.quorate.server.store.rocksdb;

import io.quorate.core.log.Space;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The families of a store in RocksDB; their names never change. */
enum RocksFamily {
    /** RocksDB requires this family; it is empty. */
    UNUSED("default"),
    /** Clients' keys under {@link DataKeys}. */
    DATA("data"),
    /** Idempotency keys under {@link DataKeys}. */
    REMEMBERED("remembered"),
    /** Which records of both expire when: {@link ExpiryKeys} without values. */
    EXPIRY("expiry"),
    /** What else the store has to know, under {@link MetaKeys}. */
    META("meta");

    /** The families whose keys begin with a partition and a key generation. */
    static final List<RocksFamily> GENERATIONS = List.of(DATA, REMEMBERED, EXPIRY);

    private final String familyName;

    RocksFamily(String familyName) {
        this.familyName = familyName;
    }

    /** The family that holds the records of a space. */
    static RocksFamily of(Space space) {
        return switch (space) {
            case KEYS -> DATA;
            case IDEMPOTENCY -> REMEMBERED;
        };
    }

    /** Whether this release knows a family of the name. */
    static boolean isKnown(byte[] name) {
        String given = new String(name, StandardCharsets.UTF_8);
        return List.of(values()).stream().anyMatch(family -> family.familyName.equals(given));
    }

    /** Its name in RocksDB. */
    byte[] nameBytes() {
        return familyName.getBytes(StandardCharsets.UTF_8);
    }
}

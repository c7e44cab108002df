package io.quorate.storage.log.disk;

import java.util.random.RandomGenerator;

/** Selects the bytes of an unsynced write that survive a crash. */
@FunctionalInterface
public interface Tear {
    int SECTOR_BYTES = 512;

    /** Whether byte {@code index} of a write of {@code length} bytes survived. Called in ascending order. */
    boolean survives(int index, int length);

    static Tear nothing() {
        return (index, length) -> false;
    }

    static Tear everything() {
        return (index, length) -> true;
    }

    /** The first bytes survived. */
    static Tear prefix(int bytes) {
        return (index, length) -> index < bytes;
    }

    /** Everything but the first bytes survived. */
    static Tear suffix(int bytes) {
        return (index, length) -> index >= bytes;
    }

    /** All but one sector survived. */
    static Tear hole(int sector) {
        return (index, length) -> index / SECTOR_BYTES != sector;
    }

    /** Each sector survived or not, at random. */
    static Tear sectors(RandomGenerator random) {
        boolean[] survived = new boolean[1];
        return (index, length) -> {
            if (index % SECTOR_BYTES == 0) {
                survived[0] = random.nextBoolean();
            }
            return survived[0];
        };
    }
}

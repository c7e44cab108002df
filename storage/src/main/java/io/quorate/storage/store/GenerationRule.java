package io.quorate.storage.store;

import io.quorate.core.port.ReplicaMeta;
import org.jspecify.annotations.Nullable;

/**
 * Decides from its generation how a batch affects the stored replica, so that a late batch never modifies a state that
 * has been replaced.
 *
 * <p>After a crash between deleting and recreating a replica, the store may see only the new generation. A higher
 * generation is therefore valid, and starts empty.
 */
public final class GenerationRule {
    private GenerationRule() {}

    /** Whether a batch with meta {@code next} is written. A deleted replica needs a higher generation to return. */
    public static boolean accepts(@Nullable ReplicaMeta current, ReplicaMeta next) {
        if (current == null || next.generation() > current.generation()) {
            return true;
        }
        return next.generation() == current.generation() && (current.present() || !next.present());
    }

    /** Whether an accepted batch discards the stored records. */
    public static boolean replaces(@Nullable ReplicaMeta current, ReplicaMeta next) {
        return current != null && current.present() && (!next.present() || next.generation() > current.generation());
    }

    /** Checks that a snapshot with meta {@code next} may replace the current state. */
    public static void checkInstall(@Nullable ReplicaMeta current, ReplicaMeta next, int partition) {
        if (next.partition() != partition || !next.present()) {
            throw new IllegalArgumentException("invalid meta for a snapshot of partition " + partition + ": " + next);
        }
        if (current != null && next.generation() <= current.generation()) {
            throw new IllegalArgumentException("a snapshot must raise the generation: " + next + " after " + current);
        }
    }

    /** Checks that a batch for a deleted replica has no changes. */
    public static void checkBatch(ReplicaMeta meta, int changes) {
        if (!meta.present() && changes > 0) {
            throw new IllegalArgumentException(changes + " changes for a deleted replica: " + meta);
        }
    }
}

package io.quorate.core.backup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the controllers have decided about backups.
 *
 * @param version grows by one with every change
 * @param plan present while the cluster backs itself up
 * @param restore the last one into this cluster
 * @param tokens of the last controllers that wrote to a target, the newest first; each is decided before it is used
 */
public record BackupState(long version, Optional<BackupPlan> plan, Optional<Restore> restore, List<Long> tokens) {
    public static final int MAX_TOKENS = 256;

    /** The level from which on a cluster has backups. */
    public static final int LEVEL = 3;

    public static final BackupState NONE = new BackupState(0, Optional.empty(), Optional.empty(), List.of());

    public BackupState withPlan(Optional<BackupPlan> next) {
        return new BackupState(version + 1, next, restore, tokens);
    }

    public BackupState withRestore(Restore next) {
        return new BackupState(version + 1, plan, Optional.of(next), tokens);
    }

    public BackupState withToken(long token) {
        return new BackupState(
                version + 1,
                plan,
                restore,
                Stream.concat(Stream.of(token), tokens.stream())
                        .limit(MAX_TOKENS)
                        .toList());
    }

    /** Whether a restore keeps all partitions without a leader. */
    public boolean isFencing() {
        return restore.filter(Restore::isFencing).isPresent();
    }

    /** After a salvage, whose terms overtake that of a restore under way. */
    public BackupState afterSalvage() {
        return restore.filter(last -> !last.isFinished())
                .map(last ->
                        withRestore(last.rejected("the cluster was salvaged meanwhile, so it may have only some keys")))
                .orElse(this);
    }
}

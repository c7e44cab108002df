package io.quorate.core.backup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backup metadata in the controllers' replicated state.
 *
 * @param version increases by one with every change
 * @param plan present while a continuous backup is running
 * @param restore the most recent restore into this cluster
 * @param tokens the writer IDs of recent active controllers, newest first; each is committed before it is used
 */
public record BackupState(long version, Optional<BackupPlan> plan, Optional<Restore> restore, List<Long> tokens) {
    public static final int MAX_TOKENS = 256;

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

    /** Whether a restore is keeping all partitions leaderless. */
    public boolean isFencing() {
        return restore.filter(Restore::isFencing).isPresent();
    }

    /** Rejects a restore in progress, because the terms that a salvage starts supersede the restore's term. */
    public BackupState afterSalvage() {
        return restore.filter(last -> !last.isFinished())
                .map(last -> withRestore(
                        last.rejected("the cluster was salvaged during the restore, so some keys may be missing")))
                .orElse(this);
    }
}

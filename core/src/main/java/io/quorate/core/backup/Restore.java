package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The restore of a mark into a cluster without keys.
 *
 * @param position the entry as which every replica installs its state; its term also tells one restore from another
 * @param rejection why it was refused; otherwise empty
 */
public record Restore(
        String target, RestorePoint.Location restorePoint, LogPosition position, Stage stage, String rejection) {
    /** A cluster with so many entries in a partition is not new. */
    private static final long POSITION_MARGIN = 1_000_000;

    /** How far a restore is. The order is part of the stored form. */
    public enum Stage {
        /** Workers check that they read the target and have no keys, while the cluster serves. */
        CHECKING,
        /** Nobody leads. Workers check again, as a write may have been acknowledged since. */
        FENCING,
        /** Workers replace their states. There is no way back. */
        INSTALLING,
        DONE,
        /** No key was replaced, unless the refusal says so. */
        REFUSED
    }

    /**
     * A restore that has not begun.
     *
     * <p>Its term is the time in microseconds. No cluster goes through terms that fast, so it exceeds every term of the
     * old cluster and of earlier restores, whichever backups they took. If the clock is behind the backup's own term,
     * the time is added to that term instead, which still tells restores of one backup apart.
     *
     * @param term the greatest term of the new cluster
     * @param before its last restore; one that is still installing is taken over
     */
    public static Restore of(
            String target,
            RestorePoint.Location location,
            RestorePoint point,
            long term,
            Optional<Restore> before,
            long wallMillis) {
        long oldTerm = point.ends().stream().mapToLong(LogPosition::term).max().orElse(0);
        long index = Stream.concat(point.ends().stream(), before.map(Restore::position).stream())
                .mapToLong(LogPosition::index)
                .max()
                .orElse(0);
        long wallMicros = TimeUnit.MILLISECONDS.toMicros(wallMillis);
        long byClock = wallMicros > oldTerm + POSITION_MARGIN ? wallMicros : oldTerm + wallMillis;
        LogPosition position = new LogPosition(Math.max(byClock, term + POSITION_MARGIN), index + POSITION_MARGIN);
        boolean installing =
                before.filter(last -> last.stage == Stage.INSTALLING).isPresent();
        return new Restore(target, location, position, installing ? Stage.INSTALLING : Stage.CHECKING, "");
    }

    public boolean isFinished() {
        return stage == Stage.DONE || stage == Stage.REFUSED;
    }

    /** Whether all partitions are in its term, without a leader. */
    public boolean isFencing() {
        return stage == Stage.FENCING || stage == Stage.INSTALLING;
    }

    /** This restore after every replica is through with its stage. */
    public Restore advanced() {
        Stage next = switch (stage) {
            case CHECKING -> Stage.FENCING;
            case FENCING -> Stage.INSTALLING;
            case INSTALLING -> Stage.DONE;
            case DONE, REFUSED -> stage;
        };
        return new Restore(target, restorePoint, position, next, rejection);
    }

    public Restore rejected(String reason) {
        return new Restore(target, restorePoint, position, Stage.REFUSED, reason);
    }
}

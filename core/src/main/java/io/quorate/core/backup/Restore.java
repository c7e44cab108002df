package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A restore into an empty cluster.
 *
 * @param position the log position at which every replica installs its state; its term also identifies the restore
 * @param rejection why the restore was rejected; otherwise empty
 */
public record Restore(
        String target, RestorePoint.Location restorePoint, LogPosition position, Stage stage, String rejection) {
    /** Added to terms and indices so that they exceed any that a new cluster can have reached. */
    private static final long POSITION_MARGIN = 1_000_000;

    /** The stages of a restore, in order. */
    public enum Stage {
        /** Workers check that they can read the target and hold no keys. The cluster still serves requests. */
        CHECKING,
        /** All partitions are fenced. Workers check again, because a write may have been acknowledged meanwhile. */
        FENCING,
        /** Workers replace the state of their replicas. This cannot be undone. */
        INSTALLING,
        DONE,
        /** No key was replaced, unless {@code rejection} says otherwise. */
        REFUSED
    }

    /**
     * Creates a restore.
     *
     * <p>Its term is the wall-clock time in microseconds. No cluster uses up terms that fast, so it exceeds every term
     * of the source cluster and of earlier restores, whichever backups they used. If the clock is behind the backup's
     * own term, the time is added to that term instead, which still distinguishes restores of the same backup.
     *
     * @param term the highest term of the new cluster
     * @param before the cluster's previous restore; if that is still installing, this one takes over at that stage
     */
    public static Restore of(
            String target,
            RestorePoint.Location location,
            RestorePoint point,
            long term,
            Optional<Restore> before,
            long wallMillis) {
        long oldTerm =
                point.positions().stream().mapToLong(LogPosition::term).max().orElse(0);
        long index = Stream.concat(point.positions().stream(), before.map(Restore::position).stream())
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

    /** Whether all partitions are held leaderless in the restore's term. */
    public boolean isFencing() {
        return stage == Stage.FENCING || stage == Stage.INSTALLING;
    }

    /** Returns this restore in its next stage, for use once every replica has completed the current one. */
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

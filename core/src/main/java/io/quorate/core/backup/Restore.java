package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The restore of a mark into a cluster without keys.
 *
 * @param position the entry as which every replica installs its state; its term also tells one restore from another
 * @param refusal why it was refused; otherwise empty
 */
public record Restore(String target, Mark.Place mark, LogPosition position, Stage stage, String refusal) {
    /** A cluster with so many entries in a partition is not new. */
    private static final long NEW_ENTRIES = 1_000_000;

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
            String target, Mark.Place place, Mark mark, long term, Optional<Restore> before, long wallMillis) {
        long oldTerm = mark.ends().stream().mapToLong(LogPosition::term).max().orElse(0);
        long index = Stream.concat(mark.ends().stream(), before.map(Restore::position).stream())
                .mapToLong(LogPosition::index)
                .max()
                .orElse(0);
        long wallMicros = TimeUnit.MILLISECONDS.toMicros(wallMillis);
        long byClock = wallMicros > oldTerm + NEW_ENTRIES ? wallMicros : oldTerm + wallMillis;
        LogPosition position = new LogPosition(Math.max(byClock, term + NEW_ENTRIES), index + NEW_ENTRIES);
        boolean installing =
                before.filter(last -> last.stage == Stage.INSTALLING).isPresent();
        return new Restore(target, place, position, installing ? Stage.INSTALLING : Stage.CHECKING, "");
    }

    public boolean isOver() {
        return stage == Stage.DONE || stage == Stage.REFUSED;
    }

    /** Whether all partitions are in its term, without a leader. */
    public boolean fences() {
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
        return new Restore(target, mark, position, next, refusal);
    }

    public Restore refused(String why) {
        return new Restore(target, mark, position, Stage.REFUSED, why);
    }
}

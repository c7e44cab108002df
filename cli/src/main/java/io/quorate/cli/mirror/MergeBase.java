package io.quorate.cli.mirror;

import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.wire.RecordCodecV1;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The versions that a key had when both sides were last equal: the base of a three-way merge.
 *
 * @param expiresMillis when the first of the two may expire, by the mirror's clock; {@link Record#NEVER} without a TTL
 */
record MergeBase(SideState from, SideState to, long expiresMillis) {
    /** Of a key that neither side had. */
    static final MergeBase NONE = of(Revision.NONE, Revision.NONE);

    static final int MAX_SENT = 1_024;

    /**
     * One side's part.
     *
     * @param sent digests of what the mirror has tried to write here since, so that it never takes its own write for a client's
     */
    record SideState(Revision revision, List<Long> sent) {
        boolean isChanged(Optional<Record> current) {
            return !revision.equals(revisionOf(current));
        }

        boolean isOwnWrite(Optional<Record> current) {
            return isChanged(current) && !sent.isEmpty() && sent.contains(digest(current));
        }
    }

    static MergeBase of(Revision from, Revision to) {
        return new MergeBase(new SideState(from, List.of()), new SideState(to, List.of()), Record.NEVER);
    }

    MergeBase expiring(long millis) {
        return new MergeBase(from, to, millis);
    }

    static Revision revisionOf(Optional<Record> record) {
        return record.map(Record::revision).orElse(Revision.NONE);
    }

    /** Whether that side has nothing to look at. */
    boolean isUnchanged(Side side, Revision listed) {
        return side.pick(from, to).equals(new SideState(listed, List.of()));
    }

    /** The side whose version both are to have, given that they differ. */
    Side winner(Optional<Record> atFrom, Optional<Record> atTo) {
        if (to.isOwnWrite(atTo) != from.isOwnWrite(atFrom)) {
            return to.isOwnWrite(atTo) ? Side.FROM : Side.TO;
        }
        if (from.isChanged(atFrom) != to.isChanged(atTo)) {
            return from.isChanged(atFrom) ? Side.FROM : Side.TO;
        }
        return writtenMillis(atFrom) >= writtenMillis(atTo) ? Side.FROM : Side.TO;
    }

    /** Nobody knows when a key was deleted, so any write wins over that. */
    private static long writtenMillis(Optional<Record> record) {
        return record.map(Record::modifiedMillis).orElse(Long.MIN_VALUE);
    }

    /** What is noted before a version is sent to a side, to replace the one there. */
    MergeBase sending(Side target, Optional<Record> version, Optional<Record> replaced) {
        SideState state = target.pick(from, to);
        Stream<Long> known =
                state.isOwnWrite(replaced) ? Stream.of(digest(version), digest(replaced)) : Stream.of(digest(version));
        SideState updated = new SideState(
                state.revision(),
                Stream.concat(known, state.sent().stream())
                        .distinct()
                        .limit(MAX_SENT)
                        .toList());
        return new MergeBase(target.pick(updated, from), target.pick(to, updated), expiresMillis);
    }

    /** Whether value and expiry are the same. */
    static boolean areEqual(Optional<Record> one, Optional<Record> other) {
        return one.map(MergeBase::content).equals(other.map(MergeBase::content));
    }

    private static Record content(Record record) {
        return new Record(record.value(), Revision.NONE, 0, record.expiresMillis(), "");
    }

    private static long digest(Optional<Record> version) {
        return version.map(record -> UUID.nameUUIDFromBytes(
                                RecordCodecV1.encode(content(record)).toArray())
                        .getMostSignificantBits())
                .orElse(0L);
    }
}

package io.quorate.transfer.mirror;

import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.wire.RecordCodecV1;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The revisions of a key when both clusters last had the same value: the base of a three-way merge.
 *
 * @param expiresMillis the earliest time at which either version may expire, by the mirror's clock; {@link
 *     Record#NEVER} without a TTL
 */
record CommonAncestor(SideState from, SideState to, long expiresMillis) {
    /** The base of a key that existed in neither cluster. */
    static final CommonAncestor NONE = of(Revision.NONE, Revision.NONE);

    static final int MAX_SENT = 1_024;

    /**
     * The state of the key in one cluster.
     *
     * @param sent digests of the versions that the mirror has tried to write there since, so that it never mistakes its
     *     own write for a client's
     */
    record SideState(Revision revision, List<Long> sent) {
        boolean isChanged(Optional<Record> current) {
            return !revision.equals(revisionOf(current));
        }

        boolean isOwnWrite(Optional<Record> current) {
            return isChanged(current) && !sent.isEmpty() && sent.contains(digest(current));
        }
    }

    static CommonAncestor of(Revision from, Revision to) {
        return new CommonAncestor(new SideState(from, List.of()), new SideState(to, List.of()), Record.NEVER);
    }

    CommonAncestor expiring(long millis) {
        return new CommonAncestor(from, to, millis);
    }

    static Revision revisionOf(Optional<Record> record) {
        return record.map(Record::revision).orElse(Revision.NONE);
    }

    /** Whether that side still has the base revision, and the mirror has no write in doubt there. */
    boolean isUnchanged(Side side, Revision listed) {
        return side.pick(from, to).equals(new SideState(listed, List.of()));
    }

    /**
     * Resolves a difference: a client's write wins over the mirror's own, a changed side wins over an unchanged one, and
     * otherwise the last write wins.
     */
    Side winner(Optional<Record> atFrom, Optional<Record> atTo) {
        if (to.isOwnWrite(atTo) != from.isOwnWrite(atFrom)) {
            return to.isOwnWrite(atTo) ? Side.FROM : Side.TO;
        }
        if (from.isChanged(atFrom) != to.isChanged(atTo)) {
            return from.isChanged(atFrom) ? Side.FROM : Side.TO;
        }
        return writtenMillis(atFrom) >= writtenMillis(atTo) ? Side.FROM : Side.TO;
    }

    /** The time of a deletion is unknown, so any write wins over it. */
    private static long writtenMillis(Optional<Record> record) {
        return record.map(Record::modifiedMillis).orElse(Long.MIN_VALUE);
    }

    /** Returns the base to persist before {@code version} is sent to replace {@code replaced} on the target. */
    CommonAncestor sending(Side target, Optional<Record> version, Optional<Record> replaced) {
        SideState state = target.pick(from, to);
        Stream<Long> known =
                state.isOwnWrite(replaced) ? Stream.of(digest(version), digest(replaced)) : Stream.of(digest(version));
        SideState updated = new SideState(
                state.revision(),
                Stream.concat(known, state.sent().stream())
                        .distinct()
                        .limit(MAX_SENT)
                        .toList());
        return new CommonAncestor(target.pick(updated, from), target.pick(to, updated), expiresMillis);
    }

    /** Whether the values and expiry times are equal. */
    static boolean areEqual(Optional<Record> one, Optional<Record> other) {
        return one.map(CommonAncestor::content).equals(other.map(CommonAncestor::content));
    }

    private static Record content(Record record) {
        return Record.of(record.value(), Revision.NONE, 0, record.expiresMillis());
    }

    private static long digest(Optional<Record> version) {
        return version.map(record -> UUID.nameUUIDFromBytes(
                                RecordCodecV1.encode(content(record)).toArray())
                        .getMostSignificantBits())
                .orElse(0L);
    }
}

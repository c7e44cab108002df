package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Order;
import io.quorate.core.replica.rules.Rules;

/** The rules of a replica, one of them made wrong. */
record WrongRules(Plant plant) implements Rules {
    private static final int TOO_LONG = 8;

    private boolean is(Plant wrong) {
        return plant == wrong;
    }

    @Override
    public long committed(Configuration configuration, long ownDurable, long[] others, long barrier) {
        return switch (plant) {
            case COMMIT_WITHOUT_QUORUM -> ownDurable >= barrier ? ownDurable : 0;
            case COMMIT_WITHOUT_OWN_DISK -> {
                long own = configuration.writeQuorum() == 1 ? ownDurable : Long.MAX_VALUE;
                yield STANDARD.committed(configuration, own, others, barrier);
            }
            case COUNT_OLD_TERM_ENTRIES -> STANDARD.committed(configuration, ownDurable, others, 0);
            default -> STANDARD.committed(configuration, ownDurable, others, barrier);
        };
    }

    @Override
    public boolean serves(long commitIndex, long barrier) {
        return is(Plant.SERVE_BEFORE_BARRIER) || STANDARD.serves(commitIndex, barrier);
    }

    @Override
    public long acknowledged(long confirmed, long durable, long last) {
        return switch (plant) {
            case ACKNOWLEDGE_OLD_SUFFIX -> durable;
            case ACKNOWLEDGE_BEFORE_SYNC -> confirmed;
            default -> STANDARD.acknowledged(confirmed, durable, last);
        };
    }

    @Override
    public long confirmedAt(Configuration configuration, long nowNanos, long[] grants) {
        return is(Plant.READ_WITHOUT_LEASE) ? nowNanos : STANDARD.confirmedAt(configuration, nowNanos, grants);
    }

    @Override
    public boolean leaseHolds(long confirmedAt, long nowNanos, long leaseNanos) {
        long trusted = is(Plant.LEASE_LONGER_THAN_PROMISED) ? TOO_LONG * leaseNanos : leaseNanos;
        return STANDARD.leaseHolds(confirmedAt, nowNanos, trusted);
    }

    @Override
    public boolean promisedBeforeStart() {
        return !is(Plant.RESTART_FORGETS_LEASE);
    }

    @Override
    public boolean obeys(Order.Lead order, long term, long incarnation) {
        long obeyed = is(Plant.LEAD_AGAIN_AFTER_RESTART) ? order.incarnation() : incarnation;
        return STANDARD.obeys(order, term, obeyed);
    }

    @Override
    public boolean conflicts(long held, long sent) {
        return is(Plant.TRUNCATE_TOO_MUCH) || (!is(Plant.TRUNCATE_TOO_LITTLE) && STANDARD.conflicts(held, sent));
    }

    @Override
    public long committedAtStart(long known, long last) {
        return is(Plant.APPLY_BEYOND_COMMIT_AT_RESTART) ? last : STANDARD.committedAtStart(known, last);
    }

    @Override
    public boolean countsUncommitted() {
        return !is(Plant.CONDITION_WITHOUT_TAIL);
    }

    @Override
    public boolean waitsForLogTime() {
        return !is(Plant.EXPIRY_BY_LOCAL_CLOCK);
    }

    @Override
    public long firstLogTime(long continuedMillis, long wallMillis) {
        return is(Plant.TERM_BEGINS_AT_WALL_CLOCK) ? wallMillis : continuedMillis;
    }

    @Override
    public boolean mayCloseBetween() {
        return is(Plant.BATCH_HALF_APPLIED);
    }

    @Override
    public long lowest(long kept, long said) {
        return is(Plant.SESSION_FORGETS_LOWEST) ? said : STANDARD.lowest(kept, said);
    }

    @Override
    public boolean hasEnded(long endsMillis, long logTimeMillis) {
        return !is(Plant.ENDED_SESSION_WRITES) && STANDARD.hasEnded(endsMillis, logTimeMillis);
    }

    @Override
    public long watchedAfter(long seen, long barrier) {
        return is(Plant.WATCH_SKIPS_AT_LEADER_CHANGE) ? Math.max(seen, barrier - 1) : seen;
    }

    @Override
    public long watchedUpTo(long applied, long last) {
        return is(Plant.WATCH_SHOWS_UNCOMMITTED) ? last : applied;
    }

    @Override
    public boolean isKept(long seen, long base) {
        return is(Plant.WATCH_HIDES_THAT_IT_IS_GONE) || STANDARD.isKept(seen, base);
    }

    @Override
    public boolean endsWatches(Entry entry) {
        return !is(Plant.WATCH_PASSES_OVER_A_CLEAR) && STANDARD.endsWatches(entry);
    }

    @Override
    public boolean reaches(LogPosition applied, LogPosition shown) {
        return is(Plant.FRESH_BY_TIME_ALONE) || STANDARD.reaches(applied, shown);
    }
}

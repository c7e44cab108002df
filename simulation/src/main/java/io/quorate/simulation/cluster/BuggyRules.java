package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.message.Directive;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.rules.Rules;
import java.util.List;

/** The replica rules with one injected bug. */
record BuggyRules(InjectedBug bug) implements Rules {
    private static final int LEASE_FACTOR = 8;

    private boolean is(InjectedBug candidate) {
        return bug == candidate;
    }

    @Override
    public boolean enforces(Rule rule) {
        return !bug.skips(rule);
    }

    @Override
    public long committed(Configuration configuration, long ownDurable, long[] others, long barrier) {
        return switch (bug) {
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
    public long released(Configuration configuration, long ownWritten, long[] others, long barrier) {
        return is(InjectedBug.RELEASE_WITHOUT_QUORUM)
                ? ownWritten
                : STANDARD.released(configuration, ownWritten, others, barrier);
    }

    @Override
    public boolean serves(long commitIndex, long barrier) {
        return is(InjectedBug.SERVE_BEFORE_BARRIER) || STANDARD.serves(commitIndex, barrier);
    }

    @Override
    public long acknowledged(long confirmed, long durable) {
        return switch (bug) {
            case ACKNOWLEDGE_OLD_SUFFIX -> durable;
            case ACKNOWLEDGE_BEFORE_SYNC -> confirmed;
            default -> STANDARD.acknowledged(confirmed, durable);
        };
    }

    @Override
    public long confirmedAt(Configuration configuration, long nowNanos, long[] grants) {
        return is(InjectedBug.READ_WITHOUT_LEASE) ? nowNanos : STANDARD.confirmedAt(configuration, nowNanos, grants);
    }

    @Override
    public boolean leaseHolds(long confirmedAt, long nowNanos, long leaseNanos) {
        long trusted = is(InjectedBug.LEASE_LONGER_THAN_PROMISED) ? LEASE_FACTOR * leaseNanos : leaseNanos;
        return STANDARD.leaseHolds(confirmedAt, nowNanos, trusted);
    }

    @Override
    public boolean acceptsLead(Directive.Lead directive, long term, long incarnation) {
        long accepted = is(InjectedBug.LEAD_AGAIN_AFTER_RESTART) ? directive.incarnation() : incarnation;
        return STANDARD.acceptsLead(directive, term, accepted);
    }

    @Override
    public boolean conflicts(long held, long sent) {
        return is(InjectedBug.TRUNCATE_TOO_MUCH)
                || (!is(InjectedBug.TRUNCATE_TOO_LITTLE) && STANDARD.conflicts(held, sent));
    }

    @Override
    public long committedAtStart(long known, long last) {
        return is(InjectedBug.APPLY_BEYOND_COMMIT_AT_RESTART) ? last : STANDARD.committedAtStart(known, last);
    }

    @Override
    public long lowest(long stored, long reported) {
        return is(InjectedBug.SESSION_FORGETS_LOWEST) ? reported : STANDARD.lowest(stored, reported);
    }

    @Override
    public long watchedAfter(long seen, long barrier) {
        return is(InjectedBug.WATCH_SKIPS_AT_LEADER_CHANGE) ? Math.max(seen, barrier - 1) : seen;
    }

    @Override
    public boolean isFinalReply(boolean isReplyToRetry, boolean wasRetried) {
        return is(InjectedBug.FIRST_ATTEMPT_ANSWERS) || STANDARD.isFinalReply(isReplyToRetry, wasRetried);
    }

    @Override
    public boolean presumesAbort(long transactionTerm, long term, boolean isActive) {
        return STANDARD.presumesAbort(
                is(InjectedBug.DEPOSED_LEADER_ABORTS) ? term : transactionTerm,
                term,
                isActive && !is(InjectedBug.ABORT_WHILE_ACTIVE));
    }

    @Override
    public List<Integer> lockOrder(List<Integer> ascending, int coordinator) {
        return is(InjectedBug.LOCKS_IN_ANY_ORDER) && coordinator % 2 == 1 ? ascending.reversed() : ascending;
    }
}

package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import java.util.List;
import java.util.UUID;

/**
 * A configuration in which writes may have been acknowledged, so that every later election has to fence it.
 *
 * @param term the term that had it
 * @param elected the leader elected in that term
 */
public record RetainedConfiguration(long term, Configuration configuration, ElectedLeader elected) {
    private static final ElectedLeader NO_LEADER = new ElectedLeader(new Member("-", new UUID(0, 0)), 0);

    /** The replicas that are left after a loss. Any one may have the only copy of a write, so a fence needs them all. */
    public static RetainedConfiguration ofSurvivors(long term, List<Member> survivors) {
        return new RetainedConfiguration(term, new Configuration(survivors, 1), NO_LEADER);
    }

    /** Whether a term had this configuration; one of survivors is only fenced, and never returned to. */
    public boolean hadLeader() {
        return !elected.equals(NO_LEADER);
    }
}

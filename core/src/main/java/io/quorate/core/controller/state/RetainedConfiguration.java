package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import java.util.List;
import java.util.UUID;

/**
 * A configuration in which writes may have been acknowledged, so that every later election must fence it.
 *
 * @param elected the leader elected in {@code term}
 */
public record RetainedConfiguration(long term, Configuration configuration, ElectedLeader elected) {
    private static final ElectedLeader NO_LEADER = new ElectedLeader(new Member("-", new UUID(0, 0)), 0);

    /**
     * Returns the replicas left after a salvage. Any of them may hold the only copy of a write, so F is all of them.
     */
    public static RetainedConfiguration ofSurvivors(long term, List<Member> survivors) {
        return new RetainedConfiguration(term, new Configuration(survivors, 1), NO_LEADER);
    }

    /** False for a configuration of {@linkplain #ofSurvivors survivors}, which is only fenced and never reinstated. */
    public boolean hadLeader() {
        return !elected.equals(NO_LEADER);
    }
}

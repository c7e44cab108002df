package io.quorate.core.controller.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import io.quorate.core.message.PartitionReport.Role;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplacementTest {
    private static final List<Member> MEMBERS = List.of(member(1), member(2), member(3));

    private static Member member(int number) {
        return new Member("w" + number, new UUID(0, number));
    }

    private static Optional<PartitionReport> leader(boolean lastIsClose) {
        return Optional.of(report(false, lastIsClose));
    }

    private static PartitionReport report(boolean corrupted, boolean lastIsClose) {
        return new PartitionReport(
                0,
                1,
                Role.LEADER,
                true,
                new LogPosition(1, 9_000),
                List.of(),
                9_000,
                9_000,
                0,
                corrupted,
                false,
                List.of(
                        new PeerProgress(MEMBERS.get(1), 9_000, false, -1, true),
                        new PeerProgress(MEMBERS.get(2), 10, false, -1, lastIsClose)));
    }

    @Test
    void raisingTheWriteQuorumWaitsForALaggingReplica() {
        assertThat(Replacement.hasCaughtUpQuorum(new Configuration(MEMBERS, 3), leader(false)))
                .isFalse();
        assertThat(Replacement.hasCaughtUpQuorum(new Configuration(MEMBERS, 2), leader(false)))
                .isTrue();
        assertThat(Replacement.hasCaughtUpQuorum(new Configuration(MEMBERS, 3), leader(true)))
                .isTrue();
    }

    @Test
    void anIntactReplicaIsNotReplacedByACorruptedOne() {
        PartitionTracker tracker = new PartitionTracker();
        tracker.reports.put("w1", report(true, true));

        assertThat(Replacement.hasIntactMember(new Configuration(MEMBERS.subList(0, 1), 1), tracker))
                .isFalse();
        assertThat(Replacement.hasIntactMember(new Configuration(MEMBERS.subList(0, 2), 1), tracker))
                .isTrue();
    }
}

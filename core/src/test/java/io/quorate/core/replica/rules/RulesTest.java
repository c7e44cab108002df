package io.quorate.core.replica.rules;

import static io.quorate.core.replica.Entries.configuration;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RulesTest {
    private static long committed(int quorum, long own, long[] others, long barrier) {
        return Rules.STANDARD.committed(configuration(others.length + 1, quorum), own, others.clone(), barrier);
    }

    /** The definition taken literally: the highest index that W members have, including the leader. */
    private static long defined(int quorum, long own, long[] others, long barrier) {
        for (long index = own; index >= Math.max(barrier, 1); index--) {
            long wanted = index;
            if (1 + Arrays.stream(others).filter(other -> other >= wanted).count() >= quorum) {
                return index;
            }
        }
        return 0;
    }

    @Test
    void theCommitRuleMatchesItsDefinitionForEverySizeAndQuorum() {
        Random random = new Random(17);
        for (int size = 1; size <= 5; size++) {
            for (int quorum = 1; quorum <= size; quorum++) {
                for (int round = 0; round < 300; round++) {
                    long[] others = random.longs(size - 1, -1, 8).toArray();
                    long own = random.nextInt(8);
                    long barrier = random.nextInt(1, 8);
                    assertThat(committed(quorum, own, others, barrier))
                            .as("%d, own %d, others %s, barrier %d", quorum, own, Arrays.toString(others), barrier)
                            .isEqualTo(defined(quorum, own, others, barrier));
                }
            }
        }
    }

    @Test
    void theLeadersOwnDiskIsAlwaysAmongTheQuorum() {
        long[] others = {9, 9};
        assertThat(committed(2, 4, others, 1)).isEqualTo(4);
        assertThat(committed(1, 4, others, 1)).isEqualTo(4);
    }

    @Test
    void nothingIsCommittedBeforeTheBarrierIs() {
        long[] others = {6, 6};
        assertThat(committed(2, 9, others, 7)).isZero();
        assertThat(committed(2, 9, others, 6)).isEqualTo(6);
    }

    private static long confirmed(int quorum, long... grants) {
        return Rules.STANDARD.confirmedAt(configuration(grants.length + 1, quorum), 1_000, grants);
    }

    @Test
    void aQuorumOfOneNeedsNoGrants() {
        assertThat(confirmed(1, Rules.NEVER, Rules.NEVER)).isEqualTo(1_000);
    }

    @Test
    void theLeaseCountsFromTheOldestRequestThatTheQuorumNeeds() {
        assertThat(confirmed(2, 700, 900, Rules.NEVER, 800)).isEqualTo(900);
        assertThat(confirmed(3, 700, 900, Rules.NEVER, 800)).isEqualTo(800);
        assertThat(confirmed(4, 700, 900, Rules.NEVER, 800)).isEqualTo(700);
        assertThat(confirmed(5, 700, 900, Rules.NEVER, 800)).isEqualTo(Rules.NEVER);
    }

    @Test
    void aLeaseExpiresExactlyAfterItsDuration() {
        assertThat(Rules.STANDARD.leaseHolds(100, 699, 600)).isTrue();
        assertThat(Rules.STANDARD.leaseHolds(100, 700, 600)).isFalse();
        assertThat(Rules.STANDARD.leaseHolds(Rules.NEVER, 0, 600)).isFalse();
    }

    @Test
    void aPromiseOutlastsTheLeaseByTheDriftOfBothClocks() {
        WorkerSettings settings = WorkerSettings.STANDARD;
        double drift = settings.driftPerMille() / 1_000.0;
        double least = settings.leaseNanos() * (1 + drift) / (1 - drift);
        assertThat((double) settings.promiseNanos()).isGreaterThanOrEqualTo(least);
    }
}

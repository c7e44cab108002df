package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an unhealthy partition names its missing workers and a remedy. */
class PartitionViewsTest {
    private final TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
    private final String leader = cluster.leader(0).orElseThrow();
    private final List<String> followers = cluster.members(0).stream()
            .filter(id -> !id.equals(leader))
            .sorted()
            .toList();

    @Test
    void aLostFollowerIsNamed() {
        cluster.kill(followers.getFirst());
        cluster.run(20_000);

        assertThat(cluster.view(0).detail())
                .isEqualTo(followers.getFirst()
                        + " is unreachable. Start it, or add a worker if there is no replacement.");
    }

    @Test
    void aLeaderWithoutAQuorumIsNotMerelyUnderReplicated() {
        followers.forEach(cluster::kill);
        cluster.run(20_000);

        assertThat(cluster.view(0).detail())
                .startsWith("no quorum for reads and writes: " + String.join(", ", followers) + " are unreachable")
                .doesNotContain("salvage");
    }

    @Test
    void aLeaderThatCannotBeReplacedSuggestsSalvage() {
        cluster.worker(leader).stop();
        cluster.worker(followers.getFirst()).stop();
        cluster.run(20_000);

        assertThat(cluster.view(0).state()).isEqualTo("stuck");
        assertThat(cluster.view(0).detail()).contains(leader, followers.getFirst(), "'quorate salvage'");
    }

    @Test
    void aNewLeaderThatCannotCommitIsNotMerelyElecting() {
        cluster.kill(leader);
        cluster.kill(followers.getFirst());
        cluster.run(20_000);

        assertThat(cluster.view(0).established()).isFalse();
        assertThat(cluster.view(0).detail()).startsWith("no quorum for reads and writes");
    }

    @Test
    void aLeaderThatIsAboutToBeReplacedDoesNotSuggestSalvage() {
        cluster.worker(leader).stop();

        cluster.until(20_000, all -> {
            assertThat(all.view(0).detail()).doesNotContain("salvage");
            return all.leader(0).filter(next -> !next.equals(leader)).isPresent() && all.writable(0);
        });
    }

    @Test
    void tooFewWorkersAreNamedAsTheCause() {
        TestCluster small = TestCluster.of(2, 3, 2).run(20_000);

        assertThat(small.view(0).detail()).isEqualTo("only 2 of 3 replicas exist. Add workers.");
    }
}

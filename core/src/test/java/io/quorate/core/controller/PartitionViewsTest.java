package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** An unhealthy partition names the workers that it lacks, and what an operator can do. */
class PartitionViewsTest {
    private final Stage stage = Stage.of(3, 3, 2).run(10_000);
    private final String leader = stage.leader(0).orElseThrow();
    private final List<String> followers =
            stage.members(0).stream().filter(id -> !id.equals(leader)).sorted().toList();

    @Test
    void aLostFollowerIsNamed() {
        stage.kill(followers.getFirst());
        stage.run(20_000);

        assertThat(stage.view(0).detail())
                .isEqualTo(followers.getFirst() + " is unreachable. Start it, or add a worker if there is no spare.");
    }

    @Test
    void aLeaderWithoutAQuorumIsNotMerelyUnderReplicated() {
        followers.forEach(stage::kill);
        stage.run(20_000);

        assertThat(stage.view(0).detail())
                .startsWith("no quorum for reads and writes: " + String.join(", ", followers) + " are unreachable")
                .doesNotContain("salvage");
    }

    @Test
    void aLeaderThatCannotBeReplacedLeadsToSalvage() {
        stage.worker(leader).stop();
        stage.worker(followers.getFirst()).stop();
        stage.run(20_000);

        assertThat(stage.view(0).state()).isEqualTo("stuck");
        assertThat(stage.view(0).detail()).contains(leader, followers.getFirst(), "'quorate salvage'");
    }

    @Test
    void aNewLeaderThatCannotCommitIsNotMerelyElecting() {
        stage.kill(leader);
        stage.kill(followers.getFirst());
        stage.run(20_000);

        assertThat(stage.view(0).established()).isFalse();
        assertThat(stage.view(0).detail()).startsWith("no quorum for reads and writes");
    }

    @Test
    void aLeaderThatIsAboutToBeReplacedDoesNot() {
        stage.worker(leader).stop();

        stage.until(20_000, all -> {
            assertThat(all.view(0).detail()).doesNotContain("salvage");
            return all.leader(0).filter(next -> !next.equals(leader)).isPresent() && all.writable(0);
        });
    }

    @Test
    void tooFewWorkersAreNamedAsTheCause() {
        Stage small = Stage.of(2, 3, 2).run(20_000);

        assertThat(small.view(0).detail()).isEqualTo("only 2 of 3 replicas exist. Add workers.");
    }
}

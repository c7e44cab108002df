package io.quorate.core.controller.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.DefaultSettings;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of an election, one by one. */
class ElectionTest {
    private static final Member A = member(1);
    private static final Member B = member(2);
    private static final Member C = member(3);
    private static final Member D = member(4);
    private static final Member NEW_A = new Member("w1", new UUID(100, 100));
    private static final Configuration ABC = new Configuration(List.of(A, B, C), 2);
    private static final Configuration DBC = new Configuration(List.of(D, B, C), 2);
    private static final Now START = new Now(1_000_000_000L, 0);

    private final ClusterState state = new ClusterState();
    private final Workers workers = new Workers(DefaultSettings.CONTROLLER, state, Map.of(), START);
    private final Election election = new Election(state, workers, ControllerRules.STANDARD);
    private final PartitionTracker tracker = new PartitionTracker();
    private Now now = START;

    @BeforeEach
    void clusterOfFourWithALeadingAbc() {
        apply(new ClusterCreated(new UUID(1, 1), new ClusterSettings(1, 3, Optional.of(2))));
        for (Member member : List.of(A, B, C, D)) {
            apply(new WorkerRegistered(new RegisteredWorker(
                    member.worker(), member.disk(), 1, new WorkerAddress("http://h:1", "h:2"), "")));
            up(member);
        }
        apply(started(0, 1, ABC));
        apply(elected(1, A));
        apply(new LeadersEstablished(List.of(new LeadersEstablished.Establishment(0, 1))));
    }

    @Test
    void oneReplyOfThreeDoesNotCompleteTheFence() {
        start(ABC);
        answered(B, 1, 10);

        assertThat(decide().isEmpty()).isTrue();
    }

    @Test
    void twoRepliesOfThreeCompleteTheFenceAndTheLongerLogWins() {
        start(ABC);
        workers.tracker("w1", now).condition = WorkerTracker.Condition.DOWN;
        answered(B, 1, 10);
        answered(C, 1, 11);

        assertThat(leader()).contains(C);
    }

    @Test
    void withARelaxedDatabaseARestartedLeaderWaitsForTheOtherMembers() {
        relax();
        restart(A);
        start(ABC);
        answered(A, 1, 10);
        answered(C, 1, 10);
        pass(2_999);
        assertThat(leader()).isEmpty();

        workers.tracker("w2", now).diskLow = true;
        answered(B, 1, 11);

        assertThat(leader()).contains(B);
    }

    @Test
    void aRestartedLeaderWaitsNeitherForASuspectedMemberNorForLong() {
        relax();
        restart(A);
        start(ABC);
        answered(A, 1, 10);
        workers.tracker("w2", now).condition = WorkerTracker.Condition.SUSPECTED;
        assertThat(leader()).isEmpty();
        workers.tracker("w3", now).condition = WorkerTracker.Condition.SUSPECTED;
        assertThat(leader()).contains(A);

        up(C);
        pass(3_000);

        assertThat(leader()).contains(A);
    }

    @Test
    void withoutARelaxedDatabaseARestartedLeaderWaitsForNobody() {
        restart(A);
        start(ABC);
        answered(A, 1, 10);

        assertThat(leader()).contains(A);
    }

    @Test
    void aRestartedFollowerDoesNotHelpToOutvoteALeaderThatRuns() {
        relax();
        restart(B);
        tracker.avoidNext(A);
        start(ABC);
        answered(B, 1, 10);
        answered(C, 1, 10);
        assertThat(leader()).isEmpty();

        answered(A, 1, 11);

        assertThat(leader()).contains(A);
    }

    private void relax() {
        apply(new MetadataRecord.RedisConfigured(RedisConfig.NONE.withDefaultDurability(Durability.RELAXED)));
    }

    private void restart(Member member) {
        long incarnation = Incarnation.next(1, 0);
        apply(new WorkerRegistered(new RegisteredWorker(
                member.worker(), member.disk(), incarnation, new WorkerAddress("http://h:1", "h:2"), "")));
        workers.tracker(member.worker(), now).restarted(now);
    }

    @Test
    void aHigherTermBeatsAHigherIndex() {
        start(ABC);
        workers.tracker("w1", now).condition = WorkerTracker.Condition.DOWN;
        answered(B, 2, 5);
        answered(C, 1, 50);

        assertThat(leader()).contains(B);
    }

    @Test
    void thePreferredLeaderWinsATieAndIsBrieflyAwaited() {
        start(ABC);
        answered(B, 1, 10);
        answered(C, 1, 10);
        assertThat(decide().isEmpty()).as("w1 may still reply").isTrue();

        answered(A, 1, 10);

        assertThat(leader()).contains(A);
    }

    @Test
    void theWaitForThePreferredLeaderTimesOut() {
        start(ABC);
        answered(B, 1, 10);
        answered(C, 1, 10);
        decide();

        pass(Election.preferredLeaderWaitMillis(1));

        assertThat(leader()).contains(B);
    }

    @Test
    void aNewPartitionWaitsLongerForItsPreferredLeader() {
        PartitionState first =
                apply(new ClusterState(), started(0, 1, ABC)).partition(0).orElseThrow();
        MetadataBatch batch = new MetadataBatch();
        answered(B, 0, 0);
        answered(C, 0, 0);
        election.propose(first, tracker, now, batch);

        pass(10 * Election.preferredLeaderWaitMillis(1));
        election.propose(first, tracker, now, batch);
        assertThat(batch.isEmpty()).isTrue();
        pass(Election.FIRST_TERM_WAIT_MILLIS);
        election.propose(first, tracker, now, batch);

        assertThat(batch.isEmpty()).isFalse();
    }

    @Test
    void theWaitForThePreferredLeaderGrowsWithConcurrentElections() {
        start(ABC, 16_384);
        answered(B, 1, 10);
        answered(C, 1, 10);
        decide();

        pass(10 * Election.preferredLeaderWaitMillis(1));
        assertThat(leader()).isEmpty();
        pass(Election.preferredLeaderWaitMillis(16_384));

        assertThat(leader()).contains(B);
    }

    @Test
    void theLastLeadersReplyAloneCompletesTheFence() {
        start(ABC);
        answered(A, 1, 10);

        assertThat(leader()).contains(A);
    }

    @Test
    void theLastLeadersReplyFromAnotherDiskDoesNotCount() {
        start(ABC);
        tracker.fenced.put(NEW_A, new LogPosition(1, 10));

        assertThat(decide().isEmpty()).isTrue();
    }

    @Test
    void everyRetainedConfigurationIsFenced() {
        start(DBC);
        apply(elected(2, D));
        start(DBC);
        workers.tracker("w4", now).condition = WorkerTracker.Condition.DOWN;

        answered(A, 1, 10);
        answered(B, 1, 10);
        assertThat(decide().isEmpty()).as("only one of w4, w2, w3").isTrue();

        answered(C, 1, 10);
        assertThat(leader()).contains(B);
    }

    @Test
    void theLeaderOfAnOlderTermDoesNotCompleteTheFenceOfALaterOne() {
        start(DBC);
        apply(elected(2, D));
        start(ABC);

        answered(A, 1, 10);

        assertThat(decide().isEmpty()).isTrue();
    }

    @Test
    void withoutAnUpToDateMemberTheElectionFallsBackToARetainedConfiguration() {
        start(DBC);
        answered(A, 1, 12);
        answered(B, 1, 10);
        answered(C, 1, 10);
        answered(D, 1, 9);

        MetadataBatch batch = decide();

        assertThat(starts(batch)).singleElement().satisfies(start -> {
            assertThat(start.term()).isEqualTo(3);
            assertThat(start.configuration()).isEqualTo(ABC);
        });
    }

    @Test
    void moreRepliesAreAwaitedBeforeTheNewConfigurationIsAbandoned() {
        start(DBC);
        answered(A, 1, 10);
        assertThat(decide().isEmpty()).isTrue();

        answered(B, 1, 10);
        answered(D, 1, 10);

        assertThat(leader()).contains(D);
    }

    @Test
    void theFirstTermNeedsAWriteQuorumOfReplies() {
        ClusterState fresh = new ClusterState();
        PartitionState first = apply(fresh, started(0, 1, ABC)).partition(0).orElseThrow();

        assertThat(ControllerRules.STANDARD.fenceIsComplete(first, tracker.fenced.keySet(), member -> false))
                .isFalse();
        answered(A, 0, 0);
        assertThat(ControllerRules.STANDARD.fenceIsComplete(first, tracker.fenced.keySet(), member -> false))
                .isFalse();
        answered(B, 0, 0);
        assertThat(ControllerRules.STANDARD.fenceIsComplete(first, tracker.fenced.keySet(), member -> false))
                .isTrue();
        tracker.fenced.remove(B);
        assertThat(ControllerRules.STANDARD.fenceIsComplete(first, tracker.fenced.keySet(), B::equals))
                .isTrue();
    }

    @Test
    void withQuorumOneTheLeaderOrAllMembersMustReply() {
        Configuration one = new Configuration(List.of(A, B, C), 1);
        apply(started(1, 2, one));
        apply(elected(2, A));
        apply(new LeadersEstablished(List.of(new LeadersEstablished.Establishment(0, 2))));
        start(one);

        answered(B, 2, 10);
        answered(C, 2, 10);
        pass(10_000);
        assertThat(decide().isEmpty()).isTrue();

        answered(A, 2, 10);
        assertThat(leader()).contains(A);
    }

    @Test
    void aCandidateThatFailedAfterReplyingIsNotElected() {
        start(ABC);
        answered(B, 1, 11);
        answered(C, 1, 10);
        answered(A, 1, 10);
        workers.tracker("w2", now).condition = WorkerTracker.Condition.SUSPECTED;

        assertThat(leader()).contains(A);
    }

    @Test
    void aHigherTermOnADiskIsSuperseded() {
        start(ABC);
        tracker.termOnDisk = 40;

        assertThat(starts(decide()))
                .singleElement()
                .satisfies(start -> assertThat(start.term()).isEqualTo(41));
    }

    private void start(Configuration configuration) {
        start(configuration, 1);
    }

    private void start(Configuration configuration, int together) {
        long term = partition().term();
        apply(started(term, term + 1, configuration));
        tracker.update(partition(), together, now);
    }

    private void answered(Member member, long term, long index) {
        tracker.fenced.put(member, new LogPosition(term, index));
    }

    private MetadataBatch decide() {
        MetadataBatch batch = new MetadataBatch();
        election.propose(partition(), tracker, now, batch);
        return batch;
    }

    private Optional<Member> leader() {
        return decide().records().stream()
                .filter(LeadersElected.class::isInstance)
                .map(record -> ((LeadersElected) record)
                        .elections()
                        .getFirst()
                        .elected()
                        .leader())
                .findFirst();
    }

    private static List<TermsStarted.Start> starts(MetadataBatch batch) {
        return batch.records().stream()
                .filter(TermsStarted.class::isInstance)
                .flatMap(record -> ((TermsStarted) record).starts().stream())
                .toList();
    }

    private PartitionState partition() {
        return state.partition(0).orElseThrow();
    }

    private void up(Member member) {
        workers.tracker(member.worker(), now).condition = WorkerTracker.Condition.UP;
    }

    private void pass(long millis) {
        now = new Now(now.monotonicNanos() + millis * Now.NANOS_PER_MILLI, 0);
    }

    private void apply(MetadataRecord record) {
        state.apply(new MetadataCommand(1, List.of(record)), 1);
    }

    private static ClusterState apply(ClusterState state, MetadataRecord record) {
        state.apply(
                new MetadataCommand(
                        1,
                        List.of(new ClusterCreated(new UUID(1, 1), new ClusterSettings(1, 3, Optional.of(2))), record)),
                1);
        return state;
    }

    private static MetadataRecord started(long previous, long term, Configuration configuration) {
        return new TermsStarted(List.of(new TermsStarted.Start(0, previous, term, configuration)));
    }

    private static MetadataRecord elected(long term, Member leader) {
        return new LeadersElected(List.of(new LeadersElected.Election(0, term, new ElectedLeader(leader, 1))));
    }

    private static Member member(int number) {
        return new Member("w" + number, new UUID(number, number));
    }
}

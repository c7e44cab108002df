package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.redis.NoCommands;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.Recovery;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How a worker handles a possible rollback of its own disk or a follower's. */
class RolledBackDiskTest {
    private static final Now NOW = new Now(0, 0);

    private final Member self = new Member("w1", new UUID(1, 1));
    private final Member second = new Member("w2", new UUID(2, 1));
    private final Member third = new Member("w3", new UUID(3, 1));
    private final List<LogRecord> log = new ArrayList<>();
    private WorkerCore core = start();

    private WorkerCore start() {
        Recovery recovery = new Recovery();
        for (int i = 0; i < log.size(); i++) {
            recovery.read(i + 1, log.get(i));
        }
        return new WorkerCore(
                self, 1, WorkerSettings.STANDARD, Rules.STANDARD, NoCommands.ENGINE, log.size(), recovery, NOW);
    }

    private void lead() {
        core.registered(NOW);
        order(new Directive.Create(0, 1, self));
        order(new Directive.Lead(0, 1, new Configuration(List.of(self, second, third), 3), List.of(), 1));
    }

    @Test
    void aWorkerThatIsNotRegisteredAddsNothingToItsLog() {
        lead();
        int recovered = log.size();
        core = start();

        assertThat(order(new Directive.Fence(0, 2, 0))).noneMatch(Effect.ReplyToController.class::isInstance);
        order(new Directive.Create(1, 1, self));
        core.backpressure().disk(DiskSpace.SUFFICIENT, true);
        for (int number = 1; number <= 3; number++) {
            long checkpoint = number;
            iterate(running -> running.checkpoint(NOW));
            iterate(running -> running.storeSynced(checkpoint, NOW));
        }

        assertThat(log).hasSize(recovered);
    }

    @Test
    void theFirstWriteAfterAnIdleIntervalIsReportedAtOnceAndLaterOnesWithTheNextHeartbeat() {
        core.registered(NOW);
        core.reports.takeAll();

        assertThat(order(new Directive.Create(0, 1, self))).containsOnlyOnce(new Effect.ReportNow());
        core.reports.take(10);
        assertThat(order(new Directive.Create(1, 1, self))).doesNotContain(new Effect.ReportNow());
    }

    @Test
    void anAdvanceOfTheLogStaysPendingUntilAHeartbeatDeliversIt() {
        core.durable(5, NOW);
        assertThat(core.reports.isEmpty()).isFalse();

        core.reports.take(10);
        assertThat(core.reports.isEmpty()).isTrue();

        core.reports.lost();
        assertThat(core.reports.isEmpty()).isFalse();
    }

    @Test
    void entriesThatAFollowerHasLostDoNotCountAndAreSentAgain() {
        lead();
        reply(new Replication.Appended(0, 1, second, 1, 0));

        reply(new Replication.Mismatch(0, 1, second, 0));
        reply(new Replication.Appended(0, 1, third, 1, 0));
        assertThat(core.reports.takeAll().getFirst().commitIndex()).isZero();

        assertThat(reply(new Replication.Mismatch(0, 1, second, 0)))
                .anyMatch(effect -> effect instanceof Effect.SendRequest send
                        && send.request() instanceof Replication.Append append
                        && append.previous().equals(LogPosition.START)
                        && append.entries().size() == 1);
        reply(new Replication.Appended(0, 1, second, 1, 0));
        assertThat(core.reports.takeAll().getFirst().commitIndex()).isEqualTo(1);
    }

    private List<Effect> order(Directive order) {
        return iterate(running -> running.received("c1", new Message.Directives(List.of(order), RoundId.NONE), NOW));
    }

    private List<Effect> reply(Replication.Reply reply) {
        return iterate(running -> running.received("w2", new Message.ReplicationReplies(List.of(reply)), NOW));
    }

    /** Runs one event loop iteration and syncs the log. */
    private List<Effect> iterate(Consumer<WorkerCore> input) {
        input.accept(core);
        List<Effect> all = new ArrayList<>();
        for (List<Effect> effects = core.endIteration(NOW); !effects.isEmpty(); effects = core.endIteration(NOW)) {
            all.addAll(effects);
            for (Effect effect : effects) {
                if (effect instanceof Effect.Persist persist) {
                    log.add(persist.record());
                    core.durable(persist.sequence(), NOW);
                } else if (effect instanceof Effect.Flush flush) {
                    core.flushed(flush.partition(), flush.table(), NOW);
                }
            }
        }
        return all;
    }
}

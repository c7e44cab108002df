package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.redis.NoCommands;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.Recovery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a worker reports after a directive. */
class DirectiveReportTest {
    private static final Now NOW = new Now(0, 0);
    private static final Now LATER = new Now(1_000 * Now.NANOS_PER_MILLI, 1_000);

    private final Member self = new Member("w1", new UUID(1, 1));
    private final WorkerCore core =
            new WorkerCore(self, 1, WorkerSettings.STANDARD, Rules.STANDARD, NoCommands.ENGINE, 0, new Recovery(), NOW);

    @BeforeEach
    void createAndReportTwoPartitions() {
        core.registered(NOW);
        send(new Directive.Create(0, 1, self));
        send(new Directive.Create(1, 1, self));
        core.reports.takeAll();
        assertThat(core.reports.isEmpty()).isTrue();
    }

    @Test
    void aDropRequiresAFullReport() {
        send(new Directive.Drop(0, 1));

        assertThat(core.reports.isEmpty()).isFalse();
        assertThat(core.reports.take(10)).isEmpty();
        assertThat(core.reports.isFullReportDue()).isTrue();
        assertThat(core.reports.takeAll())
                .extracting(PartitionReport::partition)
                .containsExactly(1);
        assertThat(core.reports.isFullReportDue()).isFalse();
        assertThat(core.reports.isEmpty()).isTrue();
    }

    @Test
    void aDropThatRemovesNothingTriggersNoReport() {
        send(new Directive.Drop(2, 1));
        send(new Directive.Drop(0, 0));

        assertThat(core.reports.isFullReportDue()).isFalse();
    }

    @Test
    void aRedundantDirectiveTriggersAReport() {
        Directive.Lead lead = new Directive.Lead(0, 1, new Configuration(List.of(self), 1), List.of(), 1);
        send(lead);
        core.reports.takeAll();

        send(lead);
        send(new Directive.Create(1, 1, self));

        assertThat(core.reports.take(10))
                .extracting(PartitionReport::partition)
                .as("a controller that repeats the directive has not received the report")
                .containsExactly(0, 1);
    }

    @Test
    void progressOnlyReportsAreRateLimited() {
        send(new Directive.Lead(0, 1, new Configuration(List.of(self), 1), List.of(), 1));
        core.endIteration(NOW);
        core.durable(100, NOW);
        core.endIteration(NOW);
        assertThat(core.reports.take(10)).hasSize(1);

        write(NOW);

        assertThat(core.reports.isEmpty()).as("a later report is due").isFalse();
        assertThat(core.reports.take(10)).isEmpty();
        core.tick(LATER);
        assertThat(core.reports.take(10))
                .singleElement()
                .satisfies(report -> assertThat(report.appliedIndex()).isEqualTo(2));
        assertThat(core.reports.isEmpty()).isTrue();
    }

    @Test
    void onlyLostReportsAreResent() {
        send(new Directive.Create(1, 1, self));
        assertThat(core.reports.take(10)).hasSize(1);

        core.reports.lost();

        assertThat(core.reports.isFullReportDue()).isFalse();
        assertThat(core.reports.take(10)).extracting(PartitionReport::partition).containsExactly(1);
    }

    @Test
    void aFullReportThatWasLostIsDueAgain() {
        core.reports.takeAll();

        core.reports.lost();

        assertThat(core.reports.isFullReportDue()).isTrue();
    }

    private void write(Now now) {
        Configuration alone = new Configuration(List.of(self), 1);
        PartitionRoute route = new PartitionRoute(0, 1, Optional.of(self), 1, alone, List.of());
        core.map(new ClusterMap(1, Optional.empty(), 1, 1, 1, new TreeMap<>(Map.of(0, route)), new TreeMap<>()), now);
        Command put = new Command.Put(Bytes.utf8("key"), Value.json("hello"));
        core.request(1, new ClientRequest.Write(WriteRequest.of(put)), Long.MAX_VALUE, now);
        core.endIteration(now);
        core.durable(200, now);
        core.endIteration(now);
    }

    @Test
    void aDirectiveForAnotherDiskTriggersNoReport() {
        send(new Directive.Create(1, 1, new Member("w1", new UUID(1, 2))));

        assertThat(core.reports.isEmpty()).isTrue();
    }

    private void send(Directive order) {
        core.received("c1", new Message.Directives(List.of(order), RoundId.NONE), NOW);
        core.endIteration(NOW);
    }
}

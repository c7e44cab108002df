package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.redis.LeaderCommands;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Feed requests that the gateway w3 sends to the leader w1. Entry 1 is the barrier. */
class FeedsTest {
    private final ScenarioCluster cluster = new ScenarioCluster(LeaderCommands.ENGINE);
    private final ScenarioScript script = new ScenarioScript(cluster);

    @BeforeEach
    void w1Leads() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "settle");
        cluster.all().forEach(worker -> worker.act(core -> core.level(FeatureLevel.CURRENT)));
    }

    @Test
    void aMessageIsReturnedOnlyOnceItIsCommitted() {
        publish("a");
        ask(new FeedRequest.Poll(0, 1, 10_000));
        run("deliver w3 w1", "sync w1", "deliver w1 w3");
        assertThat(cluster.result("feed")).doesNotContain("Messages");

        run("settle");
        assertThat(outcome()).isEqualTo(messages(2, "a", 2));
    }

    @Test
    void aPollResumesOnTheNextLeader() {
        publish("a");
        run("settle", "wait 100ms", "settle");
        ask(new FeedRequest.Poll(0, 1, 10_000));

        run(
                "crash w1",
                "fence w2 w3 term 2",
                "wait 700ms",
                "settle",
                "lead w2 term 2",
                "settle",
                "wait 100ms",
                "settle");

        assertThat(outcome()).isEqualTo(messages(2, "a", 3));
    }

    @Test
    void aLeaderThatRestartedAfterAMessageReportsAGap() {
        publish("a");
        run("settle", "wait 100ms", "settle", "checkpoint w2", "settle", "crash w2", "restart w2", "settle");
        run("crash w1", "fence w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle");

        ask(new FeedRequest.Poll(0, 1, 10_000));
        run("settle");

        assertThat(((FeedOutcome.NotServed) outcome()).problem()).isEqualTo(Problem.POSITION_GONE);
    }

    @Test
    void aPollLearnsOfEntriesWithoutMessagesBeforeItsWaitEnds() {
        ask(new FeedRequest.Poll(0, 1, 10_000));
        run("settle", "wait 5s", "settle");
        assertThat(cluster.result("feed")).doesNotContain("Messages");

        send("SET", "key", "value");
        run("settle", "wait 500ms", "settle");
        assertThat(outcome()).isEqualTo(new FeedOutcome.Messages(List.of(), 2));
    }

    @Test
    void theEndIsReportedOnlyByAConfirmedLeader() {
        publish("a");
        send("SET", "key", "value");
        run("settle", "wait 1s", "settle");

        ask(new FeedRequest.FindEnd(0, 0));
        run("deliver w3 w1", "deliver w1 w3");
        assertThat(cluster.result("feed")).doesNotContain("End");

        run("settle");
        assertThat(outcome()).isEqualTo(new FeedOutcome.End(2, 3));
    }

    @Test
    void aPositionInThePastPrecedesTheMessagesSinceThen() {
        publish("old");
        run("settle", "wait 2s", "settle");
        publish("new");
        run("settle", "wait 500ms");

        ask(new FeedRequest.FindEnd(0, 1_000));
        run("settle");

        assertThat(outcome()).isEqualTo(new FeedOutcome.End(2, 2));
    }

    private void run(String... lines) {
        Stream.of(lines).forEach(script::run);
    }

    private void publish(String message) {
        send("PUBLISH", "channel", message);
    }

    private void send(String... words) {
        AtomicCommand atomicCommand =
                new Arguments(Stream.of(words).map(Bytes::utf8).toList());
        var request = new RedisBatch(0, 1, Database.SHARDED, 1 << 20, true, List.of(atomicCommand));
        cluster.submit("run", "w1", new ClientRequest.Redis(request), 30_000 * Now.NANOS_PER_MILLI);
    }

    private void ask(FeedRequest request) {
        cluster.submit("feed", "w3", new ClientRequest.Feed(request), request.timeoutMillis() * Now.NANOS_PER_MILLI);
    }

    private FeedOutcome outcome() {
        return ((ClientReply.Polled) cluster.response("feed")).outcome();
    }

    private static FeedOutcome messages(long index, String message, long upTo) {
        Publication publication = new Publication(Bytes.utf8("channel"), Bytes.utf8(message), false, Optional.empty());
        return new FeedOutcome.Messages(List.of(new FeedOutcome.Published(index, List.of(publication))), upTo);
    }
}

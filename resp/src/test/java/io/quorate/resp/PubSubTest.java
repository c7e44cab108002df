package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.command.ClientCommands;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.pubsub.PubSubMetrics.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Subscribers at the workers w1 and w2. Bulk strings are shown without their lengths. */
class PubSubTest {
    private final FakePeers peers = new FakePeers();
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final Authorizer rules = new Authorizer();
    private final SharedState w1 = peers.add("w1", FakeConnection.SCRIPTS);
    private final SharedState w2 = peers.add("w2", FakeConnection.SCRIPTS);
    private final FakeConnection one = connect(w1);
    private final FakeConnection two = connect(w2);

    @Test
    void confirmationsCountAsInRedis() {
        assertThat(call(one, "UNSUBSCRIBE")).isEqualTo("*3 unsubscribe $-1 :0");
        assertThat(call(one, "SUBSCRIBE a b a")).isEqualTo("*3 subscribe a :1 *3 subscribe b :2 *3 subscribe a :2");
        assertThat(call(one, "PSUBSCRIBE a*")).isEqualTo("*3 psubscribe a* :3");
        assertThat(call(one, "SSUBSCRIBE a")).isEqualTo("*3 ssubscribe a :1");
        assertThat(call(one, "UNSUBSCRIBE")).isEqualTo("*3 unsubscribe a :2 *3 unsubscribe b :1");
        assertThat(call(one, "PUNSUBSCRIBE other")).isEqualTo("*3 punsubscribe other :1");
        assertThat(call(one, "SUNSUBSCRIBE")).isEqualTo("*3 sunsubscribe a :0");
        assertThat(w1.subscriptions().metrics.subscriptions.sum()).isEqualTo(1);
    }

    @Test
    void messagesReachChannelsPatternsAndShardChannels() {
        call(one, "SUBSCRIBE news");
        call(one, "PSUBSCRIBE n?w* other*");
        call(two, "HELLO 3");
        call(two, "SSUBSCRIBE news");

        peers.publish("news", "plain", false);
        peers.publish("news", "shard", true);

        assertThat(replies(one)).isEqualTo("*3 message news plain *4 pmessage n?w* news plain");
        assertThat(replies(two)).isEqualTo(">3 smessage news shard");
        assertThat(w1.subscriptions().metrics.messages.sum()).isEqualTo(2);
    }

    @Test
    void aMessageThatIsOnItsWayDoesNotReachALaterSubscription() {
        call(one, "SUBSCRIBE a");
        FakeConnection late = connect(w1);

        peers.publish("a", "early", false);

        assertThat(call(late, "SUBSCRIBE a")).isEqualTo("*3 subscribe a :1");
        assertThat(replies(one)).isEqualTo("*3 message a early");
    }

    @Test
    void onlyARESP2SubscriberIsRestricted() {
        call(one, "SUBSCRIBE a");
        call(two, "HELLO 3");
        call(two, "SUBSCRIBE a");

        assertThat(call(one, "PING")).isEqualTo("*2 pong");
        assertThat(call(one, "PING x")).isEqualTo("*2 pong x");
        assertThat(call(one, "CLIENT ID")).startsWith("-ERR Can't execute 'client|id': only (P|S)SUBSCRIBE");
        assertThat(call(two, "PING")).isEqualTo("+PONG");
        assertThat(call(two, "GET key")).isEqualTo("_");

        assertThat(call(one, "RESET")).isEqualTo("+RESET");
        peers.publish("a", "x", false);
        assertThat(call(one, "PING")).isEqualTo("+PONG");
    }

    @Test
    void pubSubReportsOnAllWorkers() {
        call(one, "SUBSCRIBE a b");
        call(one, "PSUBSCRIBE a* b*");
        call(two, "SUBSCRIBE a c");
        call(two, "PSUBSCRIBE a*");
        call(two, "SSUBSCRIBE s");
        FakeConnection asker = connect(w1);

        assertThat(call(asker, "PUBSUB NUMSUB a c s")).isEqualTo("*6 a :2 c :1 s :0");
        assertThat(call(asker, "PUBSUB CHANNELS")).isEqualTo("*3 a b c");
        assertThat(call(asker, "PUBSUB CHANNELS [bc]")).isEqualTo("*2 b c");
        assertThat(call(asker, "PUBSUB NUMPAT")).isEqualTo(":2");
        assertThat(call(asker, "PUBSUB SHARDCHANNELS")).isEqualTo("*1 s");
        assertThat(call(asker, "PUBSUB SHARDNUMSUB s a")).isEqualTo("*4 s :1 a :0");
        assertThat(countReceivers(w1, "a")).isEqualTo(4);
    }

    @Test
    void aConfirmationWaitsForTheOtherWorkersButNotForLong() {
        peers.frozen.add("w2");

        assertThat(call(one, "SUBSCRIBE a")).isEmpty();
        peers.run(PeerQueries.TIMEOUT_MILLIS);
        assertThat(replies(one)).isEqualTo("*3 subscribe a :1");
        assertThat(call(one, "SUBSCRIBE b")).isEqualTo("*3 subscribe b :2");
    }

    @Test
    void countsSurviveRestartsAndDroppedQueries() {
        call(one, "SUBSCRIBE a");
        peers.kill("w2");
        SharedState restarted = peers.add("w2", FakeConnection.SCRIPTS);
        assertThat(countReceivers(restarted, "a")).isEqualTo(1);

        peers.dropsQueries = true;
        call(one, "SUBSCRIBE b");
        peers.dropsQueries = false;
        peers.run(PeerQueries.TIMEOUT_MILLIS);
        assertThat(countReceivers(restarted, "b")).isEqualTo(1);

        peers.kill("w1");
        assertThat(countReceivers(restarted, "a")).isZero();
        peers.add("w1", FakeConnection.SCRIPTS);
        assertThat(countReceivers(restarted, "a")).isZero();
    }

    @Test
    void aCountIsNeverSilentlyPartial() {
        call(two, "SUBSCRIBE a");
        peers.frozen.add("w2");
        call(one, "PUBSUB NUMSUB a");
        peers.run(PeerQueries.ALL_TIMEOUT_MILLIS);
        assertThat(replies(one)).startsWith("-TRYAGAIN worker w2 did not answer");

        peers.kill("w2");
        peers.leader = Optional.of("w2");
        assertThat(call(one, "PUBSUB NUMSUB a")).isEmpty();
        peers.leader = Optional.of("w1");
        peers.run(1_000);
        assertThat(replies(one)).isEqualTo("*2 a :0");
    }

    @Test
    void clientListHasTheClientsOfAllWorkers() {
        FakeConnection subscriber = connect(w2);
        call(subscriber, "SUBSCRIBE a b");
        call(subscriber, "PSUBSCRIBE c*");
        FakeConnection asker = connect(w1);

        assertThat(call(asker, "CLIENT LIST")).contains("worker=w1", "worker=w2");
        assertThat(call(asker, "CLIENT LIST TYPE pubsub"))
                .contains("flags=P db=0 sub=2 psub=1 ssub=0")
                .doesNotContain("worker=w1");
        assertThat(call(asker, "CLIENT LIST TYPE normal")).doesNotContain("worker=w2");
    }

    @Test
    void aGapDisconnectsTheSubscribersAndANewOneStartsAgain() {
        call(one, "SUBSCRIBE a");
        FakeConnection next = connect(w1);
        next.send("SUBSCRIBE a");

        peers.loseMessages();

        assertThat(replies(next)).isEqualTo("*3 subscribe a :1");
        assertThat(List.of(one.isAborted, next.isAborted)).containsExactly(true, false);
        assertThat(w1.subscriptions().metrics.disconnected(Reason.GAP)).isEqualTo(1);
        peers.publish("a", "x", false);
        assertThat(replies(next)).isEqualTo("*3 message a x");
    }

    @Test
    void aSubscriberThatDoesNotReadIsDisconnected() {
        FakeConnection reader = connect(w1);
        call(one, "SUBSCRIBE a");
        call(reader, "SUBSCRIBE a");

        for (int megabytes = 1; megabytes <= 32; megabytes++) {
            assertThat(one.isAborted).isFalse();
            peers.publish("a", "x".repeat(1 << 20), false);
            peers.run(0);
            assertThat(reader.replies()).hasSizeGreaterThan(1 << 20);
        }

        assertThat(List.of(one.isAborted, reader.isAborted)).containsExactly(true, false);
        assertThat(w1.subscriptions().metrics.disconnected(Reason.SLOW)).isEqualTo(1);
    }

    @Test
    void manySlowSubscribersShareALimit() {
        List<FakeConnection> slow =
                IntStream.range(0, 8).mapToObj(_ -> connect(w1)).toList();
        slow.forEach(each -> call(each, "SUBSCRIBE a"));

        IntStream.range(0, 10).forEach(_ -> peers.publish("a", "x".repeat(1 << 20), false));
        peers.run(0);

        List<FakeConnection> left =
                slow.stream().filter(each -> !each.isAborted).toList();
        assertThat(left).isNotEmpty();
        assertThat(left.stream().mapToLong(FakeConnection::unsentBytes).sum()).isLessThan(FakePeers.MAX_UNSENT_BYTES);
    }

    @Test
    void manySubscriptionsAreSharedAndEndedInSlices() {
        one.send(IntStream.range(0, 140_000).mapToObj(i -> " c" + i).collect(Collectors.joining("", "SUBSCRIBE", "")));
        peers.run(0);
        assertThat(w1.subscriptions().metrics.subscriptions.sum()).isBetween(1L, 10_000L);
        peers.run(1_000);
        assertThat(one.replies()).endsWith("c139999 :140000");
        SharedState late = peers.add("w9", FakeConnection.SCRIPTS);
        peers.run(1_000);
        assertThat(IntStream.range(0, 140_000)
                        .mapToLong(i -> countReceivers(late, "c" + i))
                        .sum())
                .isEqualTo(140_000);

        call(one, "RESET");
        assertThat(call(one, "SUBSCRIBE c139999")).endsWith(":1");
        peers.publish("c139998", "x", false);
        peers.run(1_000);
        assertThat(one.replies()).isEmpty();
        assertThat(List.of(countReceivers(w2, "c139998"), countReceivers(w2, "c139999")))
                .containsExactly(0L, 1L);
        assertThat(w1.subscriptions().metrics.subscriptions.sum()).isEqualTo(1);
    }

    @Test
    void tensOfThousandsOfPatternsReceiveTheirMessagesAndAreCounted() {
        one.send(IntStream.range(0, 50_000)
                .mapToObj(i -> " */" + i + "/command")
                .collect(Collectors.joining("", "PSUBSCRIBE", "")));
        peers.run(1_000);
        assertThat(one.replies()).endsWith(":50000");

        peers.publish("home/49999/command", "on", false);
        assertThat(replies(one)).isEqualTo("*4 pmessage */49999/command home/49999/command on");
        assertThat(IntStream.range(0, 1_000).mapToLong(i -> countReceivers(w2, "home/" + i + "/command")))
                .containsOnly(1L);
        assertThat(call(two, "PUBSUB NUMPAT")).isEqualTo(":50000");
    }

    @Test
    void aPatternSelectsAmongManyChannels() {
        one.send(IntStream.range(0, 60_000)
                .mapToObj(i -> " building/floor/device/" + i + "/command")
                .collect(Collectors.joining("", "SUBSCRIBE", "")));
        peers.run(1_000);

        assertThat(call(two, "PUBSUB CHANNELS */17/command")).isEqualTo("*1 building/floor/device/17/command");
    }

    @Test
    void pipelinedCommandsShareTheirRoundTrips() {
        call(one, "SUBSCRIBE first");
        peers.feedRequests = 0;
        peers.queries = 0;
        List<String> commands = IntStream.range(0, 1_000)
                .boxed()
                .flatMap(i -> Stream.of("PSUBSCRIBE p" + i + "*", "SUBSCRIBE a" + i + " b" + i, "UNSUBSCRIBE a" + i))
                .toList();

        for (int index = 0; index < commands.size(); index++) {
            receive(commands.get(index), commands.size() - index - 1);
        }

        assertThat(replies(one)).endsWith("unsubscribe a999 :2001");
        assertThat(peers.feedRequests).isEqualTo(FakeKeyspace.PARTITIONS);
        assertThat(peers.queries).isBetween(2, 20);
    }

    @Test
    void aCommandThatArrivesLaterDoesNotShareAnEarlierSync() {
        receive("SUBSCRIBE a", 1);
        receive("SUBSCRIBE b", 1);
        peers.publish("c", "early", false);

        receive("SUBSCRIBE c", 0);

        assertThat(replies(one)).endsWith("subscribe c :3");
    }

    @Test
    void pipelinedConfirmationsWaitForTheOtherWorkers() {
        peers.frozen.add("w2");
        receive("SUBSCRIBE a", 1);
        one.client.subscriber.received(1, 0);

        assertThat(call(one, "SUBSCRIBE a")).isEmpty();
        peers.run(PeerQueries.TIMEOUT_MILLIS);
        assertThat(replies(one)).isEqualTo("*3 subscribe a :1 *3 subscribe a :1");
    }

    /** Runs a command of a pipeline in which each takes one byte. */
    private void receive(String command, int following) {
        int ended = one.metered.size();
        one.client.subscriber.received(1, following);
        one.send(command);
        for (int millis = 0; millis < 10 && one.metered.size() == ended; millis++) {
            peers.run(1);
        }
    }

    @Test
    void subscriptionsAndPatternsAreLimited() {
        assertThat(call(one, "SUBSCRIBE" + " c".repeat(700_000))).endsWith("raise CLIENT_MEMORY");
        assertThat(call(one, "SUBSCRIBE a " + "x".repeat(Limits.MAX_KEY_BYTES + 33)))
                .startsWith("-ERR the channel name or pattern is longer");
        assertThat(call(one, "PSUBSCRIBE *" + "a".repeat(4_000))).endsWith(":1");

        IntStream.range(0, 8).forEach(i -> call(two, "SUBSCRIBE " + "a".repeat(4_000) + i));
        assertThat(call(connect(w1), "PUBSUB CHANNELS *" + "a".repeat(2_000) + "b"))
                .startsWith("-ERR the pattern takes too long");
    }

    @Test
    void aSubscriberNeedsReadPermissionForAsLongAsItIsSubscribed() {
        grant("news");
        call(one, "AUTH ann x");
        call(two, "AUTH ann x");
        assertThat(call(one, "SUBSCRIBE news secret")).startsWith("-NOPERM");
        assertThat(call(one, "PSUBSCRIBE new*")).startsWith("-NOPERM");
        assertThat(call(one, "PUBSUB NUMSUB secret")).startsWith("-NOPERM");
        assertThat(call(one, "SCRIPT FLUSH")).startsWith("-NOPERM");
        assertThat(call(one, "PSUBSCRIBE news*")).endsWith(":1");
        assertThat(call(two, "SUBSCRIBE news.quiet")).endsWith(":1");

        grant("other");
        FakeConnection asker = connect(w1);
        call(asker, "AUTH ann x");
        assertThat(call(asker, "PUBSUB CHANNELS")).isEqualTo("*0");
        peers.publish("news", "x", false);
        w2.subscriptions().checkPermissions();

        assertThat(replies(one)).isEmpty();
        assertThat(List.of(one.isAborted, two.isAborted)).containsOnly(true);
    }

    @Test
    void anIdleFeedPollsSeldomAndAnUnusedOneStops() {
        call(one, "SUBSCRIBE a");
        peers.feedRequests = 0;
        peers.run(60_000);
        assertThat(peers.feedRequests).isEqualTo(6 * FakeKeyspace.PARTITIONS);

        call(one, "UNSUBSCRIBE");
        peers.run(30_000);
        peers.feedRequests = 0;
        peers.run(60_000);
        assertThat(peers.feedRequests).isZero();
    }

    private void grant(String prefix) {
        rules.update(AccessRules.NONE
                .withRole("reader", List.of(new Grant(Grant.Kind.READ, prefix)))
                .withUser("ann", new AccessRules.User("", List.of("reader")))
                .with(Security.REQUIRED));
    }

    /** Other workers see the latest connection of a worker. */
    private FakeConnection connect(SharedState worker) {
        AccessService access = new AccessService() {
            @Override
            public Permissions of(Caller caller) {
                return rules.permissionsOf(caller, 0);
            }

            @Override
            public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
                callback.accept(new AuthResult.Authenticated(Caller.delegated(credentials.user(), source)));
            }
        };
        ClientRegistry registry = FakeConnection.newRegistry();
        ClientCommands.serve(worker.peers(), registry);
        return new FakeConnection(cluster, FakeConnection.settings(7_001, false, false, access, worker), registry);
    }

    private long countReceivers(SharedState worker, String channel) {
        peers.run(0);
        return worker.subscriptions().counts.countReceivers(Bytes.utf8(channel), false);
    }

    private String call(FakeConnection connection, String line) {
        connection.send(line);
        return replies(connection);
    }

    private String replies(FakeConnection connection) {
        peers.run(0);
        return connection.replies().replaceAll(" ?\\$\\d+", "");
    }
}

package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.worker.gateway.BlockedClients;
import io.quorate.redis.LeaderCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocking commands at the gateways w1 to w3, with the leader on w1. */
class BlockingTest {
    private static final long TIMEOUT_NANOS = 30_000 * Now.NANOS_PER_MILLI;

    private final ScenarioCluster cluster = new ScenarioCluster(LeaderCommands.ENGINE);
    private final ScenarioScript script = new ScenarioScript(cluster);
    private final List<String> clients = new ArrayList<>();

    @BeforeEach
    void w1Leads() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "settle");
        cluster.all().forEach(worker -> worker.act(core -> core.level(FeatureLevel.CURRENT)));
    }

    @Test
    void aPushServesTheOldestWaitersInOrder() {
        Stream.of("w3", "w2", "w1", "w2").forEach(worker -> block(worker, "BLPOP q 0"));
        call("RPUSH q a b c");
        assertThat(replies()).containsExactly("q,a", "q,b", "q,c", "pending");
    }

    @Test
    void aPushServesMoreWaitersThanMayHaveAClaim() {
        IntStream.range(0, 150).forEach(i -> block("w" + (1 + i % 3), "BLPOP q 0"));
        call("RPUSH q " + IntStream.range(0, 150).mapToObj(Integer::toString).collect(Collectors.joining(" ")));
        assertThat(replies())
                .isEqualTo(IntStream.range(0, 150).mapToObj(i -> "q," + i).toList());
    }

    @Test
    void aNewClientDoesNotOvertakeAWokenOne() {
        block("w3", "BLPOP other q 0");
        send("w1", "RPUSH q a");
        block("w1", "BLPOP q 0");
        assertThat(replies()).containsExactly("q,a", "pending");
    }

    @Test
    void aPipelinedPopThatDoesNotWaitDoesNotOvertakeAWokenClient() {
        block("w3", "BLPOP q 0");
        send("w1", "RPUSH q a");
        call("BLPOP q 0");
        assertThat(replies()).containsExactly("q,a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BRPOP q 0               | RPUSH x a   | RENAME x q          | q,a
        BLMOVE q y LEFT LEFT 0  | RPUSH x a   | COPY x q            | a
        BRPOPLPUSH q y 0        | RPUSH x a   | LMOVE x q LEFT LEFT | a
        BLMPOP 0 2 y q LEFT     | SET q 1     | RENAME q x          | pending
        BLMPOP 0 2 y q LEFT     | SADD x a    | RPUSH q a           | q,a
        BZPOPMIN q 0            | ZADD x 1 a  | ZUNIONSTORE q 1 x   | q,a,1
        BZMPOP 0 1 q MAX        | RPUSH q a   | RPUSH q b           | pending
        """)
    void anyWriteOfTheRightTypeWakes(String blocking, String first, String second, String reply) {
        block("w3", blocking);
        call(first);
        call(second);
        assertThat(replies()).containsExactly(reply);
    }

    @Test
    void aMoveWakesTheWaiterOfItsDestination() {
        block("w2", "BLPOP done 0");
        block("w3", "BLMOVE q done LEFT LEFT 0");
        call("RPUSH q a");
        assertThat(replies()).containsExactly("done,a", "a");
    }

    @Test
    void aDisconnectedClientTakesNothingEvenIfItWasWoken() {
        long gone = block("w3", "BLPOP q 0");
        block("w2", "BLPOP q 0");
        send("w1", "RPUSH q a");
        cluster.worker("w3").act(core -> core.unblock(gone, true, cluster.now()));
        run("settle");
        assertThat(replies()).containsExactly("Unknown[]", "q,a");
    }

    @Test
    void theWaitersOfADeadWorkerDelayTheOthersOnlyOnce() {
        Stream.of("w3", "w3", "w3", "w2").forEach(worker -> block(worker, "BLPOP q 0"));
        run("crash w3");
        call("RPUSH q a");
        run("wait 260ms", "settle");
        assertThat(replies()).endsWith("q,a");
    }

    @ParameterizedTest
    @CsvSource({"BLPOP q 0, RPUSH q a", "XREAD BLOCK 0 STREAMS q $, XADD q 1-1 f a"})
    void aLostWakeUpIsRepeated(String blocking, String write) {
        block("w3", blocking);
        run("cut w1 w3");
        call(write);
        run("wait 1s", "settle");
        cluster.join("w1", "w3");
        run("wait 5s", "settle");
        assertThat(replies()).singleElement().asString().endsWith(",a");
    }

    @Test
    void waitersKeepTheirOrderThroughALongFailover() {
        Stream.of("w3", "w2", "w3").forEach(worker -> block(worker, "BLPOP q 0"));
        run("crash w1", "wait 100s");
        electW2();
        call("RPUSH q a b c");
        assertThat(replies()).containsExactly("q,a", "q,b", "q,c");
    }

    @Test
    void aPopWhoseReplyIsLostIsReportedOnceEvenAfterTheTimeout() {
        block("w3", "BLPOP q 1");
        send("w1", "RPUSH q a b");
        run("deliver", "sync w2", "crash w1", "wait 2s");
        assertThat(replies()).containsExactly("pending");
        electW2();
        assertThat(replies()).containsExactly("q,a");
        assertThat(call("LRANGE q 0 -1")).isEqualTo("b");
    }

    @Test
    void aTimeoutNeedsNoLeader() {
        block("w3", "BLPOP q 7.5");
        run("crash w1", "wait 7499ms");
        assertThat(replies()).containsExactly("pending");
        run("wait 1ms");
        assertThat(replies()).containsExactly("nil");
    }

    @Test
    void aClientThatTimedOutDelaysNobody() {
        block("w3", "BLPOP q 0.1");
        block("w2", "BLPOP q 0");
        run("wait 100ms", "settle");
        call("RPUSH q a");
        assertThat(replies()).containsExactly("nil", "q,a");
    }

    @Test
    void anIdleWaiterLogsNothing() {
        block("w3", "BLPOP q 0");
        IntStream.range(0, 20).forEach(_ -> run("wait 4s", "settle"));
        run("expect w1 entry 2 none");
        call("RPUSH q a");
        assertThat(replies()).containsExactly("q,a");
    }

    @Test
    void aKeyThatIsNotInMemoryIsLoadedForItsWaiters() {
        block("w3", "BLPOP q 0");
        run("cut w1 w3");
        call("RPUSH q a");
        run("wait 1s", "settle", "checkpoint w1", "evict w1");
        cluster.join("w1", "w3");
        run("wait 5s", "settle");
        assertThat(replies()).containsExactly("q,a");
    }

    @Test
    void everyReaderAndOneConsumerOfEachGroupGetAnEntry() {
        Stream.of("XADD s 1-1 f old", "XGROUP CREATE s g $", "XGROUP CREATE s h $")
                .forEach(this::call);
        block("w3", "XREAD BLOCK 0 STREAMS s $");
        block("w1", "XREAD COUNT 5 BLOCK 0 STREAMS none s $ 1-1");
        block("w2", "XREAD BLOCK 0 STREAMS s 5-0");
        block("w3", "XREADGROUP GROUP g block BLOCK 0 STREAMS s >");
        block("w1", "XREADGROUP GROUP g c2 BLOCK 0 STREAMS s >");
        block("w2", "XREADGROUP GROUP h c1 BLOCK 0 STREAMS s >");
        call("XADD s 2-1 f new");
        String entry = "s,2-1,f,new";
        assertThat(replies()).containsExactly(entry, entry, "pending", entry, "pending", entry);
    }

    @Test
    void aConsumerThatClaimsIsServedWhenAnEntryHasBecomeIdle() {
        Stream.of("XADD s 1-1 f v", "XGROUP CREATE s g 0", "XREADGROUP GROUP g c0 STREAMS s >")
                .forEach(this::call);
        block("w2", "XREADGROUP GROUP g c1 BLOCK 0 STREAMS s >");
        block("w3", "XREADGROUP GROUP g c2 BLOCK 0 CLAIM 1500 STREAMS s >");
        run("wait 1s", "settle");
        assertThat(replies()).containsExactly("pending", "pending");
        run("wait 1s", "settle");
        assertThat(replies()).containsExactly("pending", "s,1-1,f,v,2000,1");
    }

    @ParameterizedTest
    @CsvSource({"DEL s, NOGROUP", "XGROUP DESTROY s g, NOGROUP", "FLUSHDB, NOGROUP", "SET s 1, WRONGTYPE"})
    void consumersFailWithTheirGroup(String removal, String error) {
        call("XGROUP CREATE s g $ MKSTREAM");
        block("w3", "XREAD BLOCK 0 STREAMS s $");
        block("w3", "XREADGROUP GROUP g c1 BLOCK 0 STREAMS s >");
        block("w2", "XREADGROUP GROUP g c2 BLOCK 0 STREAMS s >");
        call(removal);
        assertThat(replies()).map(reply -> reply.split(" ", -1)[0]).containsExactly("pending", error, error);
    }

    @Test
    void rolesAreCheckedWhenAWaiterIsServed() {
        long revoked = cluster.requestId("revoked");
        clients.add("revoked");
        cluster.worker("w1")
                .act(core -> core.block(revoked, "bob", request("BLPOP q 0"), TIMEOUT_NANOS, cluster.now()));
        run("settle");
        block("w2", "BLPOP q 0");
        cluster.worker("w1")
                .act(core -> core.attach(new RedisEnvironment() {
                    @Override
                    public Permissions permissions(String user) {
                        return user.isEmpty() ? Permissions.ALL : Permissions.NONE;
                    }
                }));
        call("RPUSH q a");
        assertThat(replies()).map(reply -> reply.split(" ", -1)[0]).containsExactly("NOPERM", "q,a");
    }

    @Test
    void waitersHaveALimitOfTheirOwn() {
        IntStream.rangeClosed(0, BlockedClients.MAX_CLIENTS).forEach(i -> block("w1", "BLPOP q 0"));
        assertThat(replies().getLast()).contains("too many blocked clients");
        assertThat(call("RPUSH q a")).isEqualTo("1");
        assertThat(replies()).startsWith("q,a", "pending");
    }

    private void electW2() {
        run("fence w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle", "wait 100ms", "settle");
    }

    private void run(String... lines) {
        Stream.of(lines).forEach(script::run);
    }

    private static RedisBatch request(String line) {
        var command =
                new Arguments(Stream.of(line.split(" ", -1)).map(Bytes::utf8).toList());
        boolean writes =
                LeaderCommands.find(command).map(spec -> spec.mayWrite()).orElse(true);
        return new RedisBatch(0, 1, Database.SHARDED, 1 << 20, writes, List.of(command));
    }

    private long block(String worker, String line) {
        clients.add("client " + clients.size());
        long requestId = cluster.requestId(clients.getLast());
        cluster.worker(worker).act(core -> core.block(requestId, "", request(line), TIMEOUT_NANOS, cluster.now()));
        run("settle");
        return requestId;
    }

    private void send(String worker, String line) {
        cluster.submit("call", worker, new ClientRequest.Redis(request(line)), TIMEOUT_NANOS);
    }

    private String call(String line) {
        send("w2", line);
        run("settle");
        return reply("call");
    }

    private List<String> replies() {
        return clients.stream().map(this::reply).toList();
    }

    private String reply(String name) {
        if (cluster.result(name).equals("pending")) {
            return "pending";
        }
        RedisOutcome outcome = ((ClientReply.Executed) cluster.response(name)).outcome();
        return outcome instanceof RedisOutcome.Done done
                ? RedisEvaluatorTest.text(done.replies().getFirst())
                : outcome.toString();
    }
}

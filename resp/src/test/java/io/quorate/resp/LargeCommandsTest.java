package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a gateway does with large commands and transactions. */
class LargeCommandsTest {
    private static final String KEYS =
            IntStream.range(0, 70_000).mapToObj(i -> " k" + i).collect(Collectors.joining());

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    @Test
    void aCommandInOneDatabaseIsNotSplit() {
        connection.call("SELECT 1");
        cluster.nextRuns.add(new RedisOutcome.Done(List.of(Reply.ONE), 2, 0, false));

        assertThat(connection.call("DEL" + KEYS)).isEqualTo(":1");
        assertThat(cluster.runs).map(run -> run.command().count()).containsExactly(70_001);
    }

    @Test
    void databaseZeroIsSplitInSlicesAndSentGradually() {
        List.of("k0", "k4096", "k69999", "other").forEach(key -> cluster.store(key, "v"));
        connection.send("DEL" + KEYS);
        assertThat(cluster.runs).isEmpty();
        Deque<Runnable> inFlight = new ArrayDeque<>();
        cluster.held = Optional.of(inFlight);
        connection.runTimers();
        while (!inFlight.isEmpty()) {
            assertThat(inFlight).hasSizeLessThanOrEqualTo(2);
            inFlight.removeFirst().run();
        }

        assertThat(connection.replies()).isEqualTo(":3");
        assertThat(cluster.records).containsOnlyKeys(Bytes.utf8("other"));
    }

    @Test
    void aLongTransactionIsOneRequestWithItsWatchedKeys() {
        connection.call("SELECT 1");
        assertThat(connection.call("WATCH" + " w".repeat(5_000))).isEqualTo("+OK");
        connection.call("MULTI");
        IntStream.range(0, 20_000).forEach(_ -> connection.call("INCR n"));
        connection.send("EXEC");
        connection.runTimers();

        assertThat(connection.replies()).startsWith("*20000 :1 ").endsWith(":20000");
        assertThat(cluster.runs.getLast().atomicCommands().getFirst().watched()).hasSize(1);
    }

    @Test
    void aCommandOfTheGatewayStaysSmall() {
        assertThat(connection.call("PUBSUB NUMSUB" + KEYS)).startsWith("-ERR PUBSUB has at most 65536 arguments");
    }

    @Test
    void keysIsLimitedByMemoryAlone() {
        IntStream.range(0, 100_001).forEach(i -> cluster.store(prefixOf(1) + i, "v"));
        connection.send("SELECT 1", "KEYS *");
        connection.runTimers();

        assertThat(connection.replies()).startsWith("+OK *100001 ");
    }

    @Test
    void leadersMatchThePatternOfKeys() {
        IntStream.range(0, 25_000).forEach(i -> cluster.store(prefixOf(1) + i, "v"));
        connection.send("SELECT 1", "KEYS *999");
        connection.runTimers();

        assertThat(connection.replies()).startsWith("+OK *25 ");
        assertThat(cluster.scanned).isEqualTo(25);
    }

    @Test
    void keysReadsEachKeyOnceWhileOtherClientsWrite() {
        IntStream.range(0, 25_000).forEach(i -> cluster.store(prefixOf(1) + "k".repeat(100) + i, "v"));
        Deque<Runnable> scans = new ArrayDeque<>();
        cluster.heldScans = Optional.of(scans);

        connection.send("SELECT 1", "KEYS *");
        while (!scans.isEmpty()) {
            cluster.store("other", "v");
            scans.removeFirst().run();
            connection.runTimers();
        }

        assertThat(connection.replies()).startsWith("+OK *25000 ");
        assertThat(cluster.scanned).isEqualTo(25_000);
    }
}

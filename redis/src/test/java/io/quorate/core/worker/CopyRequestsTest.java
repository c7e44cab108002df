package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.inDatabase;
import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ScanOutcome;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.redis.transfer.TransferCommands;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Snapshots, changed keys and read-only databases at a leader. Databases 1 and 2 share the partition. */
class CopyRequestsTest extends RedisScenario {
    private static final String LIST = "QUORATE.AT s QUORATE.LIST " + prefixOf(1) + " " + prefixOf(1) + "a 10 1000000";
    private static final String LONG_WRITE =
            IntStream.range(0, 3_000).mapToObj(key -> " k" + key + " v").collect(Collectors.joining("", "MSET", ""));

    private List<String> listed() {
        call(0, LIST);
        var page = (ScanOutcome.Page)
                CopyCommandsV1.decode(((Reply.Bulk) done().replies().getFirst()).bytes());
        return page.records().stream()
                .map(each -> each.record().value().bytes().asUtf8().orElseThrow())
                .toList();
    }

    private void failOver() {
        run(
                "wait 100ms",
                "settle",
                "crash w1",
                "sync",
                "fence w2 w3 term 2",
                "wait 700ms",
                "settle",
                "lead w2 term 2",
                "settle");
    }

    private void assertSnapshotHasEnded() {
        send(0, LIST);
        awaitReply();
        assertThat(cluster.response("").toString()).contains("POSITION_GONE");
    }

    @Test
    void aSnapshotKeepsItsKeysAndElementsUntilItIsIdle() {
        call(1, "RPUSH a job", "SET c 1 PX 500", "RPUSH d" + " x".repeat(1_001));
        assertThat(call(0, "QUORATE.SNAPSHOT s " + prefixOf(1) + " 2000")).isEqualTo("OK");
        call(1, "LMOVE a b LEFT LEFT", "DEL d");
        run("wait 1s", "settle", "checkpoint w1", "settle");

        assertThat(listed()).containsExactly("[{\"value\":\"job\"}]", "1", "{\"type\":\"list\",\"length\":1001}");
        call(0, "QUORATE.AT s QUORATE.READ " + prefixOf(1) + "d 1 5000");
        assertThat(TransferCommands.page(done().replies().getFirst()).elements())
                .hasSize(1_000);
        run("wait 3s", "settle");
        assertThat(cluster.worker("w1").views).isEmpty();
        assertSnapshotHasEnded();
    }

    @Test
    void aReadAndThoseBehindItMayTakeLongerThanTheirTimeout() {
        call(1, "RPUSH a job");
        call(0, "QUORATE.SNAPSHOT s " + prefixOf(1) + " 60000");
        run("hold w1 tasks");
        send(0, "QUORATE.AT s QUORATE.READ " + prefixOf(1) + "a 0 1");
        run("settle");
        send(0, "QUORATE.AT s QUORATE.READ " + prefixOf(1) + "a 0 2");
        LongStream.range(0, 2 * TIMEOUT_NANOS / 100_000_000).forEach(_ -> run("wait 100ms", "settle"));
        assertThat(isPending()).isTrue();
        run("release w1");
        awaitReply();
        assertThat(TransferCommands.page(done().replies().getFirst()).elements())
                .hasSize(1);
    }

    @Test
    void aListedHashHasTheExpiryOfItsFieldsInWallClockTime() {
        call(1, "HSET a field value", "HEXPIRE a 100 FIELDS 1 field");
        run("clock w1 +3600s", "wait 100ms", "settle");
        call(0, "QUORATE.SNAPSHOT s " + prefixOf(1) + " 60000");
        String unixMillis = call(1, "HPEXPIRETIME a FIELDS 1 field").replaceAll("\\D", "");

        assertThat(listed()).singleElement().asString().contains("\"expiresMillis\":" + unixMillis);
    }

    @Test
    void aNewLeaderDoesNotContinueASnapshot() {
        call(0, "QUORATE.SNAPSHOT s " + prefixOf(1) + " 60000");
        assertThat(listed()).isEmpty();
        failOver();
        assertSnapshotHasEnded();
    }

    @Test
    void aSnapshotWaitsForALongWrite() {
        run("hold w1 store");
        send(1, LONG_WRITE);
        run("settle");
        send(0, "QUORATE.SNAPSHOT s " + prefixOf(1) + " 60000");
        run("settle", "wait 100ms", "settle", "release w1");
        IntStream.range(0, 50).forEach(_ -> run("wait 10ms", "settle"));
        assertThat(listed()).hasSize(10);
    }

    @Test
    void changedKeysAreNamedOnceAlsoByTheNextLeaderUntilAFlush() {
        call(1, "SET old 1");
        String first = call(0, "QUORATE.CHANGES " + prefixOf(1) + " none");
        assertThat(first).endsWith(" 1 nil]");
        String since = "QUORATE.CHANGES " + prefixOf(1) + " " + first.substring(1, first.indexOf(' '));
        call(1, "INCR a", "INCR b", "INCR a", "DEL old");
        call(2, "INCR other");

        assertThat(call(0, since)).endsWith(" 1 [b a old]]");
        failOver();
        assertThat(call(0, since)).startsWith("[2-").endsWith(" 1 [b a old]]");
        call(1, "FLUSHDB");
        assertThat(call(0, since)).endsWith(" nil]");
    }

    @Test
    void aReadOnlyDatabaseRefusesEveryWriteAfterARestartToo() {
        call(1, "SET a 1");
        call(2, "SET b 1");
        assertThat(call(0, "QUORATE.READONLY " + prefixOf(1) + " ON", "QUORATE.READONLY " + prefixOf(9) + " ON"))
                .isEqualTo("OK OK");
        run("wait 100ms", "settle", "checkpoint w2", "settle", "crash w2", "restart w2");
        attach(cluster.worker("w2"));
        failOver();

        assertThat(cluster.worker("w2").disk.read(0, Space.SYSTEM, Bytes.wrap(new byte[] {'R', 0, 0, 0, 0})))
                .hasValueSatisfying(
                        record -> assertThat(record.value().bytes().toArray()).containsExactly(2, 2));
        assertThat(List.of(
                        call(1, "DEL a"),
                        call(1, "GET a;INCR a"),
                        call(1, LONG_WRITE),
                        call(1, "FLUSHDB"),
                        call(2, "MOVE b 1"),
                        call(0, "SET c 2;MOVE c 1")))
                .allMatch(reply -> reply.startsWith("READONLY "));
        Bytes key = Bytes.utf8(inDatabase(1, "a"));
        for (Command write : List.of(new Command.Put(key, Value.json("2")), new Command.Clear(key))) {
            cluster.write(write.toString(), "w3", WriteRequest.of(write), TIMEOUT_NANOS);
            run("settle");
            assertThat(cluster.result(write.toString())).contains("forbidden");
        }
        assertThat(call(1, "GET a") + call(2, "INCR b")).isEqualTo("12");
        call(0, "QUORATE.READONLY " + prefixOf(1) + " OFF");
        assertThat(call(1, "INCR a")).isEqualTo("2");
    }

    @Test
    void oneCommandChangesSeveralDatabases() {
        assertThat(call(0, "QUORATE.READONLY " + prefixOf(1) + " NOWAIT " + prefixOf(2)))
                .isEqualTo("[]");
        assertThat(List.of(call(1, "INCR a"), call(2, "INCR a"))).allMatch(reply -> reply.startsWith("READONLY "));
        call(0, "QUORATE.READONLY " + prefixOf(2) + " OFF " + prefixOf(1));
        assertThat(call(1, "INCR a") + call(2, "INCR a")).isEqualTo("11");
    }

    @Test
    void aLongWriteThatHasLockedNothingYetIsRefusedWhenItEnds() {
        run("hold w1 store");
        send(
                1,
                IntStream.rangeClosed(0, Budget.MAX_KEYS)
                        .mapToObj(key -> " k" + key + " v")
                        .collect(Collectors.joining("", "MSET", "")));
        run("settle");
        send(0, "QUORATE.READONLY " + prefixOf(1) + " ON");
        run("settle", "release w1");
        IntStream.range(0, 50).forEach(_ -> run("wait 10ms", "settle"));
        assertThat(call(1, "EXISTS k0")).isEqualTo("0");
    }
}

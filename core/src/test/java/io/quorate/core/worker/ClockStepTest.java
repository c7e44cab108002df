package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyChange;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.ScanOutcome;
import io.quorate.api.Value;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.wire.ItemResultsV1;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TTLs and absolute times when wall clocks are stepped. */
final class ClockStepTest {
    private static final long HOUR = 3_600_000;
    private static final long TIMEOUT_NANOS = 10_000 * Now.NANOS_PER_MILLI;
    private static final List<String> ALL = List.of("w1", "w2", "w3");

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    private void run(String... lines) {
        for (String line : lines) {
            script.run(line);
        }
    }

    /** Starts a cluster that w1 leads, with all clocks wrong by the same amount. */
    private void startWith(long errorMillis) {
        run("workers w1 w2 w3 quorum 2 retain 0", "wait 36000s");
        setClocks(errorMillis);
        run("create term 1", "sync", "lead w1 term 1", "settle");
    }

    private void startAndCorrect(long errorMillis) {
        startWith(errorMillis);
        setClocks(0);
    }

    private void setClocks(long errorMillis) {
        cluster.all().forEach(worker -> setClock(worker.id(), errorMillis));
    }

    private void setClock(String id, long errorMillis) {
        cluster.worker(id).clockAhead(errorMillis);
        run("wait 0ms", "settle", "wait 5ms", "settle");
    }

    private void elect(String leader, long term) {
        run("fence term " + term, "settle", "wait 700ms", "settle", "lead " + leader + " term " + term, "settle");
    }

    private void outage(String duration) {
        ALL.forEach(cluster::crash);
        run("wait " + duration);
        ALL.forEach(cluster::start);
    }

    private long now() {
        return cluster.now().wallMillis();
    }

    private Record read(String words) {
        run("read " + words, "settle");
        return ((ReadOutcome.Found) ((ClientReply.Read) cluster.response("read")).outcome()).record();
    }

    /** The key's absolute expiry is the given time, and it lives exactly until then. */
    private void assertLivesUntil(String key, String leader, long wallMillis) {
        assertThat(read(key + " at " + leader).expiresMillis()).isEqualTo(wallMillis);
        run("wait " + (wallMillis - now() - 1) + "ms", "read " + key + " at " + leader, "settle", "expect read 1");
        run("wait 1ms", "read " + key + " at " + leader, "settle", "expect read missing");
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void aKeyWrittenAfterACorrectionLivesForItsTtlUnderTheNextLeader(long errorMillis) {
        startAndCorrect(errorMillis);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle");
        elect("w2", 2);
        assertLivesUntil("a", "w2", written + 600_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void aTtlKeepsCountingDownAcrossACorrection(long errorMillis) {
        startWith(errorMillis);
        long written = now();
        run("put a=1 at w1 ttl 3s", "settle");
        setClocks(0);
        assertLivesUntil("a", "w1", written + 3_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void anAbsoluteExpiryUsesTheCorrectedClock(long errorMillis) {
        startAndCorrect(errorMillis);
        long until = now() + 600_000;
        run("put a=1 at w1 until " + until, "settle");
        assertLivesUntil("a", "w1", until);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void everyKindOfReadShowsWallClockTimes(long errorMillis) {
        startAndCorrect(errorMillis);
        long written = now();
        run("watch at w1 after 1-2 wait 5s", "put a=1 at w1 ttl 600s", "settle", "established 1");
        run("scan at w1", "wait 5ms", "settle");
        var atomic = new WriteRequest(
                List.of(new Command.Get(Bytes.utf8("a")), new Command.Get(Bytes.utf8("b"))), Optional.empty());
        cluster.write("atomic", "w1", atomic, TIMEOUT_NANOS);
        run("settle");

        var page = (ScanOutcome.Page) ((ClientReply.Scanned) cluster.response("scan")).outcome();
        var changes = (WatchOutcome.Changes) ((ClientReply.Watched) cluster.response("watch")).outcome();
        var watched = (KeyChange.Put) changes.changes().getFirst();
        var items = ItemResultsV1.of(
                atomic, (Outcome.Applied) cluster.outcome("atomic").orElseThrow());
        assertThat(watched.logTimeMillis()).isEqualTo(written);
        assertThat(List.of(
                        read("a at w2"),
                        read("a at w1 local"),
                        read("a at w3 local"),
                        page.records().getFirst().record(),
                        watched.record(),
                        items.getFirst().found().orElseThrow()))
                .allSatisfy(record -> assertThat(List.of(record.modifiedMillis(), record.expiresMillis()))
                        .containsExactly(written, written + 600_000));
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void aReplicatedWriteIsComparedByWallClockTime(long errorMillis) {
        startAndCorrect(errorMillis);
        run("put a=1 at w1", "settle");
        run("replicate a=2 time " + (now() - 1) + " at w1", "settle", "expect a=2 condition-failed");
        run("replicate a=3 time " + (now() + 1) + " at w1", "settle", "expect a=3 applied");
    }

    @Test
    void theTimeOfAnotherOriginDoesNotMoveWithTheClock() {
        startWith(HOUR);
        long origin = now();
        var replicate = new Command.Replicate(Bytes.utf8("a"), Value.json("1"), origin, "east");
        cluster.write("a", "w1", WriteRequest.of(replicate), TIMEOUT_NANOS);
        run("settle");
        setClocks(0);
        assertThat(read("a at w1").modifiedMillis()).isEqualTo(origin);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void aBriefWrongStepExpiresNothingEvenIfATermStartsDuringIt(long errorMillis) {
        startWith(0);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle");
        setClocks(errorMillis);
        elect("w2", 2);
        setClocks(0);
        assertLivesUntil("a", "w2", written + 600_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void theWrongClockOfOneLeaderDoesNotMisleadTheNext(long errorMillis) {
        startWith(0);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle");
        setClock("w1", errorMillis);
        run("wait 60s");
        elect("w2", 2);
        assertLivesUntil("a", "w2", written + 600_000);
    }

    @Test
    void aDelayedAppendDoesNotSetAFollowersClockBack() {
        startWith(0);
        long written = now();
        run("put a=1 at w1 ttl 600s", "wait 8s", "settle");
        elect("w2", 2);
        assertLivesUntil("a", "w2", written + 600_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void ttlsRunDuringAnOutageAfterAnIdlePartitionsClockWasCorrected(long errorMillis) {
        startWith(errorMillis);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle");
        setClocks(0);
        run("checkpoint w1", "checkpoint w2", "checkpoint w3", "settle");
        outage("300s");
        elect("w2", 2);
        assertLivesUntil("a", "w2", written + 600_000);
    }

    @Test
    void aSnapshotCarriesTheOffset() {
        startAndCorrect(-HOUR);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle", "put b=1 at w1", "settle", "put b=2 at w1", "settle", "wait 5ms");
        run("spare w4", "create w4 term 1", "sync w4", "feed w4 from w1 term 1", "wait 1ms", "settle");
        run("wait 250ms", "settle", "expect w4 holds a=1 stored 2", "checkpoint w4", "crash w4", "members w4 quorum 1");
        outage("300s");
        run("crash w1", "restart w4");
        elect("w4", 2);
        assertLivesUntil("a", "w4", written + 600_000);
    }

    @Test
    void ttlsCountDownAfterARestartWithAClockThatWasSetBack() {
        startWith(HOUR);
        run("put b=1 at w1", "settle");
        ALL.forEach(cluster::crash);
        setClocks(0);
        outage("1s");
        elect("w2", 2);
        long written = now();
        run("put a=1 at w2 ttl 3s", "settle");
        assertLivesUntil("a", "w2", written + 3_000);
    }

    @Test
    void clocksThatDifferSlightlyDoNotMoveAbsoluteTimes() {
        startWith(0);
        long written = now();
        run("put a=1 at w1 ttl 600s", "settle");
        setClock("w2", 400);
        elect("w2", 2);
        assertThat(read("a at w2").expiresMillis()).isEqualTo(written + 600_000);
    }

    private void assertLivesAtLeastUntil(String leader, long realMillis) {
        run("wait " + (realMillis - now() - 1) + "ms", "read a at " + leader, "settle", "expect read 1");
        run("wait 1001ms", "read a at " + leader, "settle", "expect read missing");
    }

    @ParameterizedTest
    @ValueSource(longs = {-900, 400, 900})
    void theSkewOfTheNextLeaderShortensNoTtl(long skewMillis) {
        startWith(0);
        setClock("w2", skewMillis);
        long written = now();
        run("put a=1 at w1 ttl 5s", "settle");
        elect("w2", 2);
        assertLivesAtLeastUntil("w2", written + 5_000);
    }

    @Test
    void aLeaderWhoseClockIsBehindItsLogShortensNoTtlUnderTheNext() {
        startWith(0);
        setClock("w2", -950);
        run("put b=1 at w1", "settle");
        elect("w2", 2);
        run("wait 200ms");
        long written = now();
        run("put a=1 at w2 ttl 5s", "settle");
        elect("w3", 3);
        assertLivesAtLeastUntil("w3", written + 5_000);
    }

    @Test
    void logTimeCatchesUpWithTheClockOfTheNextLeader() {
        startWith(0);
        setClock("w2", 400);
        run("put b=1 at w1", "settle");
        elect("w2", 2);
        run("wait 4000s");
        long written = now();
        run("put a=1 at w2", "settle");
        assertThat(read("a at w2").modifiedMillis()).isEqualTo(written + 400);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, HOUR})
    void aSmallStepForwardShortensNoTtl(long revertedMillis) {
        startWith(0);
        long written = now();
        run("put a=1 at w1 ttl 5s", "settle");
        setClocks(revertedMillis);
        setClocks(900);
        assertLivesAtLeastUntil("w1", written + 5_000);
    }

    @Test
    void aSmallStepBackShortensNoTtlUnderTheNextLeader() {
        startWith(0);
        setClock("w1", -900);
        run("wait 2s");
        long written = now();
        run("put a=1 at w1 ttl 5s", "settle");
        elect("w2", 2);
        assertLivesAtLeastUntil("w2", written + 5_000);
    }
}

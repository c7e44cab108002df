package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.RoundId;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.replica.rules.WorkerSettings;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the changes of a long request reach the log. */
class StagedWritesTest extends RedisScenario {

    /** Fills a part. */
    private static final String VALUE = "v".repeat(200_000);

    private static final int ELEMENTS = 16;
    private static final String NEW_LIST = "RPUSH list" + (" " + VALUE).repeat(ELEMENTS);
    private static final long LIST_BYTES = (long) ELEMENTS * VALUE.length();

    /** Takes an entry for each element, two for the staged parts, the decision, and two more for the staged parts. */
    private static final String MIXED =
            "INCR first;" + NEW_LIST + ";MSET a %1$s b %1$s c %1$s;INCR last".formatted(VALUE);

    private static final int DECISION = ELEMENTS + 3;
    private static final int ENTRIES = DECISION + 2;
    private static final String COUNTS = "GET first;LLEN list;STRLEN b;GET last";
    private static final String APPLIED = "[1 16 200000 1]";
    private static final String NOT_APPLIED = "[nil 0 0 nil]";

    static IntStream prefixes() {
        return IntStream.rangeClosed(1, ENTRIES);
    }

    @ParameterizedTest
    @MethodSource("prefixes")
    void theNextLeaderFinishesOrDiscardsEveryPrefix(int entries) {
        failOverAfter(MIXED, entries);
        loseTheClient();

        assertThat(call(1, COUNTS)).isEqualTo(entries >= DECISION ? APPLIED : NOT_APPLIED);
        assertNothingIsStaged("w2");
        assertThat(pagesOf(cluster.worker("w2")).isEmpty()).isEqualTo(entries < DECISION);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, ELEMENTS, DECISION - 1, DECISION, ENTRIES})
    void aRetryAppliesItOnceAndLeavesNoPageOfTheFirstAttempt(int entries) {
        failOverAfter(MIXED, entries);
        electW2();
        awaitReply();

        assertThat(replies()).isEqualTo("[1 16 OK 1]");
        assertThat(call(1, COUNTS, "DEL list")).isEqualTo(APPLIED + " 1");
        assertNothingIsStaged("w2");
        assertThat(pagesOf(cluster.worker("w2"))).isEmpty();
    }

    @Test
    void theCollectionsThatTheProgressCannotNameAreStaged() {
        String lists = IntStream.range(0, 2 * StagedParts.MAX_FRESH_IDS)
                .mapToObj(number -> "RPUSH list" + number + (" " + "e".repeat(3_500)).repeat(2))
                .collect(Collectors.joining(";"));
        failOverAfter(lists, 10);
        run("sync w2", "checkpoint w2");
        assertThat(progressAt("w2").freshIds()).hasSize(StagedParts.MAX_FRESH_IDS);
        loseTheClient();

        assertNothingIsStaged("w2");
        assertThat(pagesOf(cluster.worker("w2"))).isEmpty();
    }

    @Test
    void aDiskThatFillsBeforeTheDecisionDropsThePages() {
        sendUntilLogged(MIXED, 3);
        run("settle", "checkpoint w1");
        assertThat(pagesOf(cluster.worker("w1"))).isNotEmpty();

        cluster.worker("w1").act(core -> core.backpressure().disk(DiskSpace.LOW, false));
        awaitReply();

        assertThat(replies()).contains("nearly full");
        assertNothingIsStaged("w1");
        assertThat(pagesOf(cluster.worker("w1"))).isEmpty();
    }

    @Test
    void freshPagesAreLoggedOnce() {
        assertThat(bytesLoggedForTheList(this)).isBetween(LIST_BYTES, LIST_BYTES * 11 / 10);
    }

    @Test
    void everyRoundOfTheBackupIsAnswered() {
        assertThat(unansweredRoundsDuringAWrite(this)).isZero();
    }

    private static long unansweredRoundsDuringAWrite(RedisScenario scenario) {
        ScenarioWorker leader = scenario.cluster.worker("w1");
        scenario.send(1, MIXED);
        long rounds = 0;
        while (scenario.isPending() && rounds < 1_000) {
            var round = new BackupMessage.Round(
                    new BackupPlan("", 1, 1, 0), 0, new RoundId(1, ++rounds), Map.of(), List.of(), List.of(), true);
            leader.act(core -> core.backup(leader.now()).round(round));
            scenario.run("settle", "wait 1ms");
        }
        assertThat(scenario.replies()).isEqualTo("[1 16 OK 1]");
        assertThat(rounds).isGreaterThan(5);
        return rounds
                - leader.backedUp.stream()
                        .filter(line -> line.startsWith("end"))
                        .count();
    }

    @Test
    void entriesAreInFlightUpToTheSizeOfOneMessage() {
        long start = sendUntilLogged(NEW_LIST, 1);
        run("wait 100ms");

        assertThat(lastIndex("w1") - start).isEqualTo(WorkerSettings.STANDARD.appendBytes() / VALUE.length());
    }

    @Test
    void aWatchGetsOneEntryAtATime() {
        run("watch at w1 prefix other after 1-1 wait 5000ms");
        long start = sendUntilLogged(NEW_LIST, 1);
        run("wait 100ms");

        assertThat(lastIndex("w1") - start).isOne();
    }

    @Test
    void aWatchThatHasEndedHoldsUpNoWriteWhileAnotherContinues() {
        run("watch at w1 prefix a after 1-1 wait 5000ms", "watch at w1 prefix a after 1-1 wait 5000ms");
        run("put a=1 at w1", "settle", "wait 400ms");
        // Only one of the two polls again.
        run("watch at w1", "watch at w1 prefix other after 1-2 wait 5000ms", "wait 150ms");

        long start = sendUntilLogged(NEW_LIST, 1);

        assertThat(lastIndex("w1") - start).isOne();
    }

    @Test
    void itPausesBeforeTheWorkerIsShortOfMemory() {
        sendUntilLogged(NEW_LIST, 1);
        run("settle");
        long unflushedBytes =
                ask(this, "w1", core -> core.memory.limit(Long.MAX_VALUE).unflushedBytes());
        String limit = "limit w1 " + unflushedBytes * 3 / 2;
        long paused = lastIndex("w1");

        run(limit, "wait 100ms", "settle");
        assertThat(lastIndex("w1")).isEqualTo(paused);

        run("checkpoint w1", limit, "wait 5ms");
        assertThat(lastIndex("w1")).isGreaterThan(paused);
    }

    @Test
    void theProgressWithFreshIdsHasAFixedFormat() {
        Bytes stored = Bytes.wrap(HexFormat.of().parseHex("02000000000000000003060101010200000701010102010700"));
        Revision start = new Revision(1, 2);
        var progress = new StagedParts(
                false, 0, 3, List.of(PageKeys.id(Bytes.EMPTY, start, 0), PageKeys.id(Bytes.EMPTY, start, 7)));

        assertThat(progress.encode()).isEqualTo(stored);
        assertThat(StagedParts.of(Optional.of(Record.of(Value.raw(stored, ""), Revision.NONE, 0, Record.NEVER))))
                .isEqualTo(progress);
    }

    private static long bytesLoggedForTheList(RedisScenario scenario) {
        assertThat(scenario.call(1, NEW_LIST, "LPOS list " + VALUE + " RANK -1"))
                .isEqualTo("16 15");
        return ask(scenario, "w1", WorkerCore::writtenBytes);
    }

    /** Returns the index before the first entry of the write. The last entries have not been delivered. */
    private long sendUntilLogged(String command, int entries) {
        send(1, command);
        run("settle");
        long start = lastIndex("w1");
        for (int round = 0; round < entries && lastIndex("w1") < start + entries; round++) {
            run("settle", "wait 1ms");
        }
        return start;
    }

    private void failOverAfter(String command, int entries) {
        long last = sendUntilLogged(command, entries) + entries;
        cluster.truncateAppends(last);
        run("deliver w1 w2", "deliver w1 w3", "crash w1", "sync");
        assertThat(lastIndex("w2")).isEqualTo(last);
    }

    private void loseTheClient() {
        run("crash w3", "restart w3");
        attach(cluster.worker("w3"));
        electW2();
    }

    private void electW2() {
        run("fence w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle");
    }

    private long lastIndex(String worker) {
        return ask(
                this,
                worker,
                core -> core.replicas().iterator().next().replica.log.last().index());
    }

    private static long ask(RedisScenario scenario, String worker, ToLongFunction<WorkerCore> question) {
        long[] answer = {0};
        scenario.cluster.worker(worker).act(core -> answer[0] = question.applyAsLong(core));
        return answer[0];
    }

    private StagedParts progressAt(String worker) {
        return StagedParts.of(
                cluster.worker(worker).disk.read(ScenarioCluster.PARTITION, Space.SYSTEM, SystemKeys.STAGED));
    }

    private void assertNothingIsStaged(String worker) {
        run("wait 10ms", "settle", "checkpoint " + worker);
        assertThat(cluster.worker(worker)
                        .disk
                        .content(ScenarioCluster.PARTITION)
                        .keySet())
                .noneMatch(place -> SystemKeys.isStagingId(place.key()));
    }
}

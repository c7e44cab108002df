package io.quorate.core.worker;

import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A snapshot for a learner, whose first chunk takes some time.  */
class SnapshotPacingTest {
    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    private void run(String commands) {
        Stream.of(commands.split("; ")).forEach(script::run);
    }

    @BeforeEach
    void writeAndTrimTheLog() {
        run("workers w1 w2 w3 quorum 2 retain 0 transfer 16000 borrow 100000");
        run("spare w4; create term 1; sync; lead w1 term 1; settle");
        run("put a=1 at w1; settle; put b=2 at w1; settle; create w4 term 1; sync w4");
    }

    private void startTransfer() {
        run("hold w4 store; feed w4 from w1 term 1; wait 1ms; settle; wait 250ms; settle; wait 10ms");
    }

    @Test
    void aMovePausesBetweenChunks() {
        startTransfer();
        run("release w4; settle; expect w4 applied 0");
        run("wait 1ms; settle; wait 1ms; settle; expect w4 holds b=2");
    }

    @Test
    void aRepairDoesNotPause() {
        run("crash w3; wait 3s; settle; put c=3 at w1; settle");
        startTransfer();
        run("release w4; settle; expect w4 holds c=3");
    }

    @Test
    void aCopyThatAddsAReplicaDoesNotPause() {
        run("settings 4 2");
        startTransfer();

        run("release w4; settle; expect w4 holds b=2");
    }

    @Test
    void aMoveDoesNotPauseWhileNewEntriesAccumulate() {
        startTransfer();
        run("put c=" + "3".repeat(600) + " at w1; settle");
        run("release w4; settle; expect w4 holds b=2");
    }

    @ParameterizedTest
    @CsvSource({"600, applied 0", "3500, holds b=2"})
    void aLargeMovePausesOnlyWhileItIsFarAheadOfTheNewEntries(int writtenBytes, String state) {
        cluster.chunkPadding = 10_000;
        startTransfer();
        run("put c=" + "3".repeat(writtenBytes) + " at w1; settle");
        run("release w4; settle; expect w4 " + state);
    }

    @Test
    void aMoveDoesNotPauseIfItsPercentageStandsStill() {
        startTransfer();
        run("wait 16s; settle; put c=3 at w1; settle");
        run("release w4; settle; expect w4 holds b=2");
    }
}

package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Injects a crash at every disk operation of a workload, and another during the subsequent recovery. */
class CrashPointsTest {
    @Test
    void noDurableRecordIsLostAtAnyCrashPoint() throws IOException {
        LogModel undisturbed = new LogModel();
        work(undisturbed);
        long operations = undisturbed.files().operations();
        assertThat(operations).isGreaterThan(80);
        for (long at = 0; at < operations; at++) {
            for (int kind = 0; kind < 4; kind++) {
                SplittableRandom random = new SplittableRandom(at * 4 + kind);
                LogModel model = new LogModel();
                assertThat(interrupted(model, at, () -> work(model)))
                        .as("power is lost at %d", at)
                        .isTrue();
                if (random.nextInt(4) == 0) {
                    model.files().restartProcess();
                } else {
                    model.powerOn(tears(random).get(kind), random);
                }
                interrupted(model, random.nextInt(12), model::open);
                if (random.nextInt(4) == 0) {
                    model.files().restartProcess();
                } else {
                    model.powerOn(tears(random).get(random.nextInt(4)), random);
                }
                model.open();
                work(model);
            }
        }
    }

    private static List<Tear> tears(SplittableRandom random) {
        return List.of(Tear.nothing(), Tear.everything(), Tear.sectors(random), Tear.prefix(random.nextInt(8_192)));
    }

    /** Returns false if the work has ended before that operation. */
    private static boolean interrupted(LogModel model, long at, Work work) throws IOException {
        model.files().losePowerAfter(at);
        try {
            work.run();
        } catch (PowerLoss expected) {
            return true;
        }
        model.files().losePowerAfter(Long.MAX_VALUE);
        return false;
    }

    /** Fills, releases and recycles segments, overlaps blocks, restarts, closes the log cleanly, and recovers unsynced records. */
    private static void work(LogModel model) throws IOException {
        model.open();
        for (int i = 1; i <= 12; i++) {
            model.append(LogHarness.record(i, 900 * i));
            model.flush();
        }
        model.release(model.acknowledged() - 3);
        model.harness().maintain();
        model.open();
        model.harness().log().retainUnsynced(true);
        for (int i = 1; i <= 6; i++) {
            model.append(LogHarness.record(100 + i, 10));
            model.begin();
            model.append(LogHarness.record(200 + i, 7_000));
            model.begin();
            model.flush();
            model.harness().maintain();
        }
        model.harness().log().writeEnd();
        model.open();
        model.append(LogHarness.record(300, 10));
        model.flush();
        model.harness().log().retainUnsynced(true);
        model.harness().maintain();
        for (int i = 1; i <= 4; i++) {
            model.append(LogHarness.record(400 + i, 5_000));
        }
        model.open();
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }
}

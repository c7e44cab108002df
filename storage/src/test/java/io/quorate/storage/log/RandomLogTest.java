package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RandomLogTest {
    private static final int SEEDS = 150;
    private static final int STEPS = 150;

    @Test
    void durableRecordsSurviveRandomFaultsInOrderAndUnchanged() throws IOException {
        long opened = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                opened += run(seed);
            } catch (AssertionError | RuntimeException | IOException broken) {
                throw new AssertionError("seed " + seed, broken);
            }
        }
        assertThat(opened).isGreaterThan(SEEDS * 4L);
    }

    private static int run(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        LogModel model = new LogModel();
        model.open();
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(12) == 0) {
                model.files().losePowerAfter(random.nextInt(8));
            }
            try {
                act(model, random);
            } catch (PowerLoss lost) {
                recover(model, random);
            }
        }
        model.files().losePowerAfter(Long.MAX_VALUE);
        model.files().limitTo(Long.MAX_VALUE);
        model.open();
        return model.timesOpened();
    }

    private static void act(LogModel model, SplittableRandom random) throws IOException {
        switch (random.nextInt(15)) {
            case 0, 1, 2 -> model.append(LogHarness.record(random.nextInt(), recordBytes(random)));
            case 3 -> model.harness().log().writeOnce();
            case 4 -> model.flush();
            case 5 -> model.harness().maintain();
            case 6 -> model.release(1 + random.nextLong(model.acknowledged() + 1));
            case 7 -> {
                model.harness().log().retainUnsynced(random.nextInt(5) > 0);
                model.harness().maintain();
            }
            case 8 -> model.files().writeBack(tear(random));
            case 9, 10, 11 -> {
                model.append(LogHarness.record(random.nextInt(), recordBytes(random)));
                model.begin();
            }
            case 12, 13 -> model.finishAny(random);
            default -> rarely(model, random);
        }
    }

    private static void rarely(LogModel model, SplittableRandom random) throws IOException {
        switch (random.nextInt(4)) {
            case 0 -> {
                model.flush();
                if (model.harness().log().writeOnce() == LogWriter.Step.IDLE) {
                    model.harness().log().writeEnd();
                }
                reopen(model);
            }
            case 1 -> model.files().limitTo(model.files().usedBytes() + random.nextInt(40_000));
            case 2 -> model.files().limitTo(Long.MAX_VALUE);
            default -> throw new PowerLoss();
        }
    }

    /** Opening may fail on a full disk; the log must then be intact once there is space. */
    private static void reopen(LogModel model) throws IOException {
        try {
            model.open();
        } catch (IOException noRoom) {
            model.files().limitTo(Long.MAX_VALUE);
            model.open();
        }
    }

    private static void recover(LogModel model, SplittableRandom random) throws IOException {
        model.files().limitTo(Long.MAX_VALUE);
        for (int attempt = 0; ; attempt++) {
            if (random.nextBoolean()) {
                model.files().restartProcess();
            } else {
                model.powerOn(tear(random), random);
            }
            if (attempt < 3 && random.nextInt(3) == 0) {
                model.files().losePowerAfter(random.nextInt(10));
            }
            try {
                model.open();
                return;
            } catch (PowerLoss again) {
                assertThat(attempt).isLessThan(3);
            }
        }
    }

    private static Tear tear(SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0 -> Tear.nothing();
            case 1 -> Tear.everything();
            case 2 -> Tear.prefix(random.nextInt(12_288));
            case 3 -> Tear.hole(random.nextInt(24));
            default -> Tear.sectors(random);
        };
    }

    private static int recordBytes(SplittableRandom random) {
        return 1 + random.nextInt(random.nextInt(6) == 0 ? 12_000 : 300);
    }
}

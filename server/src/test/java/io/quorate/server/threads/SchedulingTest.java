package io.quorate.server.threads;

import static io.quorate.server.threads.ForegroundThread.HOLD_NANOS;
import static io.quorate.server.threads.ForegroundThread.SAMPLE_NANOS;
import static io.quorate.server.threads.ForegroundThread.SATURATED_SAMPLES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SchedulingTest {

    // The numbers of the fields in proc_pid_stat(5).
    private static final int NICENESS = 19;
    private static final int CLASS = 41;

    private static final int MAX_NICENESS = 19;

    private final AtomicLong saturatedUntil = new AtomicLong();
    private final ForegroundThread loop = new ForegroundThread(saturatedUntil, 0);
    private long nanos;
    private long cpuNanos;

    private static int stat(int field) throws IOException {
        String stat = Files.readString(Path.of("/proc/thread-self/stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[field - 3]);
    }

    private static <T> T inBackground(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        BackgroundThreads.named("background").newThread(task).start();
        return task.get();
    }

    private boolean isSaturatedAfter(long samples, int percent) {
        boolean isSaturated = false;
        for (int sample = 0; sample < samples; sample++) {
            nanos += SAMPLE_NANOS;
            cpuNanos += SAMPLE_NANOS * percent / 100;
            isSaturated = loop.isSaturated(nanos, cpuNanos);
        }
        return isSaturated;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyTheBackgroundThreadHasALowerPriority() throws Exception {
        int before = stat(NICENESS);

        assertThat(inBackground(() -> stat(NICENESS)))
                .isEqualTo(Math.min(MAX_NICENESS, before + BackgroundThreads.NICENESS));
        assertThat(stat(NICENESS)).isEqualTo(before);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aThreadEntersAndLeavesTheBatchClass() throws Exception {
        List<Integer> classes = inBackground(() -> {
            LinuxScheduler.setBatch(true);
            int batch = stat(CLASS);
            LinuxScheduler.setBatch(false);
            return List.of(batch, stat(CLASS));
        });

        assertThat(classes).containsExactly(3, 0);
    }

    @Test
    void burstsAndAModerateLoadAreNoSaturation() {
        assertThat(isSaturatedAfter(SATURATED_SAMPLES - 1, 100)).isFalse();
        assertThat(isSaturatedAfter(100, 45)).isFalse();
        assertThat(isSaturatedAfter(SATURATED_SAMPLES - 1, 100)).isFalse();
    }

    @Test
    void dipsDoNotHideAFullLoad() {
        for (int round = 1; round < SATURATED_SAMPLES - 1; round++) {
            isSaturatedAfter(2, 70);
            isSaturatedAfter(1, 30);
        }

        assertThat(isSaturatedAfter(2, 70)).isTrue();
    }

    @Test
    void saturationAppliesToAllThreadsUntilAWhileAfterTheLoad() {
        ForegroundThread logWriter = new ForegroundThread(saturatedUntil, 0);

        assertThat(isSaturatedAfter(SATURATED_SAMPLES, 60)).isTrue();
        assertThat(logWriter.isSaturated(nanos, 0)).isTrue();
        assertThat(isSaturatedAfter(HOLD_NANOS / SAMPLE_NANOS - 1, 10)).isTrue();
        assertThat(isSaturatedAfter(1, 10)).isFalse();
        assertThat(logWriter.isSaturated(nanos, 0)).isFalse();
    }
}

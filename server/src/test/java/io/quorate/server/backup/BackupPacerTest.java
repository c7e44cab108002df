package io.quorate.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BackupPacerTest {
    private static final long LIMIT = 32L << 20;

    private final BackupPacer pacer = new BackupPacer(0);
    private long nanos;

    private void writeWithoutBackup(int windows, long latencyMillis) {
        for (int window = 0; window < windows; window++) {
            pacer.observe(TimeUnit.MILLISECONDS.toNanos(latencyMillis), nanos);
            nanos += BackupPacer.WINDOW_NANOS;
        }
    }

    /** Returns the rate afterwards. */
    private long writeDuringBackup(int windows, long latencyMillis) {
        for (int window = 0; window < windows; window++) {
            pacer.bytesPerSecond(LIMIT, nanos);
            writeWithoutBackup(1, latencyMillis);
        }
        return pacer.bytesPerSecond(LIMIT, nanos);
    }

    @Test
    void withoutWritesABackupHasItsWholeRate() {
        assertThat(pacer.bytesPerSecond(LIMIT, BackupPacer.WINDOW_NANOS)).isEqualTo(LIMIT);
    }

    @Test
    void underLoadABackupStartsSlowlyAndSpeedsUpWhileLatencyIsAsUsual() {
        writeWithoutBackup(50, 20);
        assertThat(pacer.bytesPerSecond(LIMIT, nanos)).isEqualTo(BackupPacer.MIN_BYTES_PER_SECOND);
        assertThat(writeDuringBackup(80, 25)).isEqualTo(LIMIT);
    }

    @Test
    void slowWritesReduceTheRateButNeverBecomeUsualOrStopTheBackup() {
        writeWithoutBackup(50, 20);
        writeDuringBackup(80, 20);
        assertThat(writeDuringBackup(1, 40)).isEqualTo(LIMIT / 2);
        assertThat(writeDuringBackup(1_000, 40)).isEqualTo(BackupPacer.MIN_BYTES_PER_SECOND);
    }

    @Test
    void aStallIsNotMistakenForTheEndOfTheWrites() {
        writeWithoutBackup(50, 20);
        long slow = writeDuringBackup(4, 40);
        assertThat(pacer.bytesPerSecond(LIMIT, nanos + 2 * BackupPacer.WINDOW_NANOS))
                .isEqualTo(slow);
        assertThat(pacer.bytesPerSecond(LIMIT, nanos + 20 * BackupPacer.WINDOW_NANOS))
                .isEqualTo(LIMIT);
    }

    @Test
    void aLimitBelowTheMinimumHolds() {
        writeWithoutBackup(50, 20);
        assertThat(pacer.bytesPerSecond(1_000, nanos)).isEqualTo(1_000);
    }
}

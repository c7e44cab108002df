package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.platform.files.FsyncRecorder;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.DiskLogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the log on the build's disk, because the system's temporary directory may be in memory. */
class DiskLogTest {
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final TreeMap<Long, Bytes> read = new TreeMap<>();
    private Path directory = Path.of("target");

    @BeforeEach
    void makeDirectory() throws IOException {
        Path target = Files.createDirectories(Path.of("target"));
        directory = Files.createTempDirectory(target, "log");
    }

    @AfterEach
    void removeDirectory() throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(path);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void recordsSurviveRestartsOnARealDisk(DirectWrites writes) throws IOException {
        LogSettings settings = LogHarness.realistic(writes);
        for (int restart = 0; restart < 3; restart++) {
            SharedLog log = open(settings, restart * 3_000L);
            for (int i = 1; i <= 3_000; i++) {
                long sequence = restart * 3_000L + i;
                assertThat(log.append(record(sequence).asBuffer())).isEqualTo(sequence);
            }
            assertThat(restart == 0 || read.size() == restart * 3_000).isTrue();
            log.close();
            assertThat(log.durableSequence()).isEqualTo(restart * 3_000L + 3_000);
        }
        open(settings, 9_000).close();
        read.forEach((sequence, record) -> assertThat(record).isEqualTo(record(sequence)));
        assertThat(failure).hasNullValue();
    }

    @ParameterizedTest
    @EnumSource
    void maximumSizeRecordsAreWrittenAndReleasedSegmentsAreRecycled(DirectWrites writes) throws IOException {
        LogSettings settings = LogHarness.realistic(writes);
        SharedLog log = open(settings, 0);
        for (long sequence = 1; sequence <= 12; sequence++) {
            log.append(LogHarness.record(sequence, SharedLog.MAX_RECORD_BYTES).asBuffer());
            log.write(true);
            await(log, sequence);
            log.release(sequence - 1);
        }
        log.close();
        assertThat(log.segments().getFirst().firstSequence()).isGreaterThan(1);
        assertThat(log.freeBytes()).isPositive();

        open(settings, 12).close();

        assertThat(read.firstKey()).isGreaterThan(1);
        read.forEach((sequence, record) ->
                assertThat(record).isEqualTo(LogHarness.record(sequence, SharedLog.MAX_RECORD_BYTES)));
    }

    @ParameterizedTest
    @EnumSource
    void aLogWrittenInOneIoModeIsReadableInBoth(DirectWrites writes) throws IOException {
        SharedLog log = open(LogHarness.realistic(writes), 0);
        log.append(Bytes.utf8("a").asBuffer());
        log.close();
        for (DirectWrites other : DirectWrites.values()) {
            open(LogHarness.realistic(other), 1).close();
            assertThat(read.values()).containsExactly(Bytes.utf8("a"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBlockIsForcedUnlessItsWriteIsSynchronous(DirectWrites writes) throws Throwable {
        DiskLogFiles files = DiskLogFiles.in(directory, writes);
        LogHarness harness = new LogHarness(files);
        harness.openClean();

        List<Path> forced = FsyncRecorder.during(() -> harness.write(Bytes.utf8("a")));

        assertThat(forced).hasSize(files.synchronousWrites() ? 0 : 1);
    }

    private SharedLog open(LogSettings settings, long expectedLast) throws IOException {
        read.clear();
        RecoveredLog recovered = LogOpener.open(directory, settings, read::put, new LogListener() {
            @Override
            public void durable(long sequence) {}

            @Override
            public void failed(Throwable cause) {
                failure.set(cause);
            }
        });
        assertThat(recovered).isInstanceOf(RecoveredLog.Clean.class);
        RecoveredLog.Clean clean = (RecoveredLog.Clean) recovered;
        assertThat(clean.lastSequence()).isEqualTo(expectedLast);
        return clean.log();
    }

    private static void await(SharedLog log, long sequence) {
        long deadline = System.nanoTime() + 20_000_000_000L;
        while (log.durableSequence() < sequence && System.nanoTime() < deadline) {
            LockSupport.parkNanos(200_000);
        }
        assertThat(log.durableSequence()).isEqualTo(sequence);
    }

    private static Bytes record(long sequence) {
        return LogHarness.record(sequence, 1 + (int) (sequence * 31 % 900));
    }
}

package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.MemoryLogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    @Test
    void recordsAppendedDuringASyncShareTheNextBlock() throws Exception {
        GatedFiles files = new GatedFiles(false);
        CountDownLatch all = new CountDownLatch(1);
        LogListener listener = new LogListener() {
            @Override
            public void durable(long sequence) {
                if (sequence == 1_001) {
                    all.countDown();
                }
            }

            @Override
            public void failed(Throwable cause) {
                throw new AssertionError(cause);
            }
        };
        LogSettings settings = LogHarness.realistic(DirectWrites.WHEN_POSSIBLE);
        RecoveredLog recovered =
                new LogOpener(files, settings, listener, () -> 1).open((sequence, record) -> {}, SharedLog::start);
        SharedLog log = ((RecoveredLog.Clean) recovered).log();

        files.waiting.drainPermits();
        files.guard.drainPermits();
        log.append(Bytes.utf8("first").asBuffer());
        log.write(true);
        assertThat(files.waiting.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
        for (int i = 0; i < 1_000; i++) {
            log.append(LogHarness.record(i, 100).asBuffer());
            log.write(true);
        }
        assertThat(log.durableSequence()).isZero();
        files.guard.release(Integer.MAX_VALUE / 2);

        assertThat(all.await(10, TimeUnit.SECONDS)).isTrue();
        LogStats stats = log.stats();
        assertThat(stats.syncs()).isEqualTo(2);
        assertThat(stats.recordsWritten()).isEqualTo(1_001);
        assertThat(stats.bytesWritten()).isEqualTo(4_096 + SegmentFile.aligned(68 + 1_000 * 104));
        log.close();
        assertThat(log.stats().pendingBytes()).isZero();
    }

    @Test
    void onASlowDiskASecondSyncStartsDuringTheFirstAndClosingWaitsForBoth() throws Exception {
        GatedFiles files = new GatedFiles(true);
        LogHarness harness = new LogHarness(files);
        SharedLog log = harness.openClean().log();
        harness.write(Bytes.utf8("measures the disk"));
        log.start();
        files.waiting.drainPermits();
        files.guard.drainPermits();

        for (int i = 0; i < 2; i++) {
            log.append(Bytes.utf8("in flight").asBuffer());
            log.write(true);
            assertThat(files.waiting.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
        log.append(Bytes.utf8("pending").asBuffer());
        assertThat(log.durableSequence()).isEqualTo(1);
        files.guard.release(Integer.MAX_VALUE / 2);
        log.close();

        assertThat(harness.durable()).isEqualTo(4);
        assertThat(harness.failures()).isEmpty();
        assertThat(harness.openClean().lastSequence()).isEqualTo(4);
    }

    @Test
    void anIdleWriterIsWokenOnceForAllAppendedRecords() {
        AtomicInteger wakeups = new AtomicInteger();
        PendingRecords pending = new PendingRecords(LogHarness.SMALL, 1, wakeups::incrementAndGet);
        assertThat(pending.poll(false)).isNull();
        for (int i = 1; i <= 20; i++) {
            pending.append(LogHarness.record(i, 10).asBuffer());
        }
        assertThat(wakeups).hasValue(0);

        pending.wakeWriterIfIdle(true);
        pending.wakeWriterIfIdle(true);

        assertThat(wakeups).hasValue(1);
        assertThat(pending.poll(false))
                .isNotNull()
                .extracting(BlockBuffer::recordCount)
                .isEqualTo(20);
    }

    @Test
    void closingWritesPendingRecords() throws Exception {
        GatedFiles files = new GatedFiles(false);
        LogHarness harness = new LogHarness(files);
        RecoveredLog recovered = new LogOpener(files, LogHarness.SMALL, harness, () -> LogHarness.IDENTITY)
                .open((sequence, record) -> {}, SharedLog::start);
        SharedLog log = ((RecoveredLog.Clean) recovered).log();
        for (int i = 1; i <= 500; i++) {
            log.append(LogHarness.record(i, 1_000).asBuffer());
        }
        log.close();

        assertThat(log.durableSequence()).isEqualTo(500);
        assertThat(harness.durable()).isEqualTo(500);
        assertThat(harness.failures()).isEmpty();
        harness.openClean();
        assertThat(harness.read()).hasSize(500);
        harness.read().forEach((sequence, record) -> assertThat(record).isEqualTo(LogHarness.record(sequence, 1_000)));
    }

    /** Files whose syncs block until the test releases them. If each write is a sync, it takes 2 ms or more. */
    private static final class GatedFiles implements LogFiles {
        final Semaphore guard = new Semaphore(1 << 20);
        final Semaphore waiting = new Semaphore(0);
        private final MemoryLogFiles files = new MemoryLogFiles();
        private final boolean syncsEachWrite;

        GatedFiles(boolean syncsEachWrite) {
            this.syncsEachWrite = syncsEachWrite;
        }

        @Override
        public List<String> names() {
            return files.names();
        }

        @Override
        public SegmentFile open(String name) throws IOException {
            return new GatedFile(files.open(name));
        }

        @Override
        public SegmentFile create(String name) {
            return files.create(name);
        }

        @Override
        public ByteBuffer map(String name) throws IOException {
            return files.map(name);
        }

        @Override
        public void rename(String name, String newName) throws IOException {
            files.rename(name, newName);
        }

        @Override
        public void delete(String name) {
            files.delete(name);
        }

        @Override
        public void sync() {}

        @Override
        public long freeBytes() {
            return -1;
        }

        private final class GatedFile implements SegmentFile {
            private final SegmentFile file;

            GatedFile(SegmentFile file) {
                this.file = file;
            }

            @Override
            public long sizeBytes() throws IOException {
                return file.sizeBytes();
            }

            @Override
            public void read(ByteBuffer target, long position) throws IOException {
                file.read(target, position);
            }

            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                file.write(source, position);
                if (syncsEachWrite) {
                    LockSupport.parkNanos(2_000_000);
                    sync();
                }
            }

            @Override
            public boolean syncsEachWrite() {
                return syncsEachWrite;
            }

            @Override
            public void sync() throws IOException {
                waiting.release();
                guard.acquireUninterruptibly();
                file.sync();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        }
    }
}

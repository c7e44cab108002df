package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.MemoryLogFiles;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogFailureTest {
    @Test
    void aFailedSyncIsReportedOnceAndRejectsFurtherAppends() throws Exception {
        FaultyLogFiles files = new FaultyLogFiles();
        Listener listener = new Listener();
        SharedLog log = opened(files, listener);
        files.failSyncs(true);

        log.append(Bytes.utf8("a").asBuffer());
        log.write(true);

        assertThat(listener.failed.await(10, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(() -> log.append(Bytes.utf8("b").asBuffer()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("injected sync failure");
        log.close();
        assertThat(listener.failures).hasValue(1);
        assertThat(listener.durable).hasValue(0);
        assertThat(log.durableSequence()).isZero();
    }

    @Test
    void aListenerThatThrowsFailsTheLog() throws Exception {
        Listener listener = new Listener() {
            @Override
            public void durable(long sequence) {
                throw new IllegalStateException("a bug");
            }
        };
        SharedLog log = opened(new MemoryLogFiles(), listener);

        log.append(Bytes.utf8("a").asBuffer());
        log.write(true);

        assertThat(listener.failed.await(10, TimeUnit.SECONDS)).isTrue();
        log.close();
        assertThat(listener.failures).hasValue(1);
    }

    private static SharedLog opened(LogFiles files, LogListener listener) throws IOException {
        LogOpener opening = new LogOpener(files, LogHarness.SMALL, listener, () -> 1);
        return ((RecoveredLog.Clean) opening.open((sequence, record) -> {}, log -> {
                    log.maintainOnce();
                    log.start();
                }))
                .log();
    }

    private static class Listener implements LogListener {
        final AtomicLong durable = new AtomicLong();
        final AtomicInteger failures = new AtomicInteger();
        final CountDownLatch failed = new CountDownLatch(1);

        @Override
        public void durable(long sequence) {
            durable.set(sequence);
        }

        @Override
        public void failed(Throwable cause) {
            failures.incrementAndGet();
            failed.countDown();
        }
    }
}

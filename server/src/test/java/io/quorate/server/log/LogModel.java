package io.quorate.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.server.log.disk.FaultyLogFiles;
import java.io.IOException;
import java.util.TreeMap;

/** A log on a disk that forgets, beside what it must not forget. */
final class LogModel {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);
    private final TreeMap<Long, Bytes> appended = new TreeMap<>();
    private long acknowledged;
    private long released;
    private int opened;

    FaultyLogFiles files() {
        return files;
    }

    LogHarness harness() {
        return harness;
    }

    int timesOpened() {
        return opened;
    }

    /** Opens the log, which must be whole, and compares what was read with what was promised. */
    void open() throws IOException {
        RecoveredLog recovered = harness.open();
        assertThat(recovered).isInstanceOf(RecoveredLog.Clean.class);
        RecoveredLog.Clean clean = (RecoveredLog.Clean) recovered;
        opened++;
        long last = clean.lastSequence();
        assertThat(last).as("durable records are there").isGreaterThanOrEqualTo(acknowledged());
        assertThat(clean.firstSequence())
                .as("no record is gone that was not released")
                .isLessThanOrEqualTo(Math.max(1, released));
        long next = clean.firstSequence();
        for (var read : harness.read().entrySet()) {
            assertThat(read.getKey()).as("no gap").isEqualTo(next++);
            assertThat(read.getValue()).as("record %d", read.getKey()).isEqualTo(appended.get(read.getKey()));
        }
        assertThat(next).isEqualTo(last + 1);
        appended.tailMap(last, false).clear();
        acknowledged = last;
        assertThat(harness.log().durableSequence()).isEqualTo(last);
    }

    void append(Bytes record) {
        long sequence = harness.log().append(record);
        assertThat(appended.put(sequence, record)).isNull();
        assertThat(sequence).isEqualTo(appended.size() == 1 ? sequence : appended.lowerKey(sequence) + 1);
    }

    /** Writes as much as can be written. */
    void flush() throws IOException {
        LogWriter.Step step = harness.log().writeOnce();
        while (step == LogWriter.Step.WROTE
                || (step == LogWriter.Step.STARVED
                        && harness.log().maintainOnce() == SegmentMaintenance.Result.PROGRESSED)) {
            step = harness.log().writeOnce();
        }
    }

    void release(long below) {
        harness.log().release(below);
        released = Math.max(released, below);
    }

    /** The last record that was reported durable or read. */
    long acknowledged() {
        return Math.max(acknowledged, harness.durable());
    }
}

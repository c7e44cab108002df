package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A log on a faulty disk, with a model of the records that must survive. */
final class LogModel {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);
    private final TreeMap<Long, Bytes> appended = new TreeMap<>();
    private final List<LogWriter.Write> inFlight = new ArrayList<>();
    private long acknowledged;
    private long written;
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

    /** Opens the log, which must be intact, and compares the recovered records with the acknowledged ones. */
    void open() throws IOException {
        inFlight.clear();
        RecoveredLog recovered = harness.open();
        assertThat(recovered).isInstanceOf(RecoveredLog.Clean.class);
        RecoveredLog.Clean clean = (RecoveredLog.Clean) recovered;
        opened++;
        long last = clean.lastSequence();
        assertThat(last).as("durable records survive").isGreaterThanOrEqualTo(acknowledged());
        assertThat(last).as("written records survive the process").isGreaterThanOrEqualTo(written);
        assertThat(clean.firstSequence())
                .as("only released records are discarded")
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
        long sequence = harness.log().append(record.asBuffer());
        assertThat(appended.put(sequence, record)).isNull();
        assertThat(sequence).isEqualTo(appended.size() == 1 ? sequence : appended.lowerKey(sequence) + 1);
        assertThat(harness.log().writtenSequence()).isBetween(Math.max(written, acknowledged()), sequence);
        written = harness.log().writtenSequence();
    }

    /** Restores power. Only the durable records must have survived. */
    void powerOn(Tear tear, RandomGenerator random) {
        files.powerOn(tear, random);
        written = 0;
    }

    /** Gives the pending records a block, if there is room, and does not write it yet. */
    void begin() throws IOException {
        harness.log().write(true);
        LogWriter.Write write = harness.log().writer.begin(SyncDepth.MAX_DEPTH);
        if (write != null) {
            inFlight.add(write);
        }
    }

    /** Writes one of the blocks in flight, if there is any. */
    void finishAny(RandomGenerator random) throws IOException {
        if (!inFlight.isEmpty()) {
            harness.log().writer.finish(inFlight.remove(random.nextInt(inFlight.size())));
        }
    }

    /** Writes until nothing is pending or the disk is full. The blocks in flight end in reverse order. */
    void flush() throws IOException {
        while (!inFlight.isEmpty()) {
            harness.log().writer.finish(inFlight.removeLast());
        }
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

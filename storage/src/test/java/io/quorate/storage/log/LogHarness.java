package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.LogFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Drives a log from the test thread and captures its replayed records and notifications. */
public final class LogHarness implements LogListener {
    static final long IDENTITY = 0x1234_5678_9ABC_DEF0L;
    static final LogSettings SMALL = new LogSettings(32 << 10, 8 << 10, 12_000, 1 << 20, 1, DirectWrites.WHEN_POSSIBLE);

    private final LogFiles files;
    private final LogSettings settings;
    private final long identity;
    private final TreeMap<Long, Bytes> read = new TreeMap<>();
    private final List<Throwable> failures = new ArrayList<>();
    private @Nullable SharedLog log;
    private long durable;

    LogHarness(LogFiles files) {
        this(files, SMALL);
    }

    LogHarness(LogFiles files, LogSettings settings) {
        this(files, settings, IDENTITY);
    }

    LogHarness(LogFiles files, LogSettings settings, long identity) {
        this.files = files;
        this.settings = settings;
        this.identity = identity;
    }

    /** Returns the standard settings with 8 MiB segments. */
    static LogSettings realistic(DirectWrites writes) {
        return with(LogSettings.standard(), 8 << 20, writes);
    }

    static LogSettings with(LogSettings base, int segmentBytes, DirectWrites writes) {
        return new LogSettings(
                segmentBytes,
                base.blockBytes(),
                base.maxRecordBytes(),
                base.maxPendingBytes(),
                base.spareSegments(),
                writes);
    }

    /** Opens the log and replaces the captured records. */
    RecoveredLog open() throws IOException {
        read.clear();
        log = null;
        LogOpener opening = new LogOpener(files, settings, this, () -> identity);
        return opening.open(
                (sequence, record) -> assertThat(read.put(sequence, record)).isNull(), opened -> log = opened);
    }

    RecoveredLog.Clean openClean() throws IOException {
        RecoveredLog recovered = open();
        assertThat(recovered).isInstanceOf(RecoveredLog.Clean.class);
        return (RecoveredLog.Clean) recovered;
    }

    SharedLog log() {
        return Objects.requireNonNull(log);
    }

    /** The records replayed by the last {@link #open}. */
    NavigableMap<Long, Bytes> read() {
        return read;
    }

    List<Throwable> failures() {
        return failures;
    }

    /** The highest sequence number reported durable. */
    long durable() {
        return durable;
    }

    /** Appends one record and makes it a block of its own. */
    long write(Bytes record) throws IOException {
        long sequence = log().append(record.asBuffer());
        flush();
        return sequence;
    }

    /** Writes all pending records, running maintenance whenever the writer needs a segment. */
    void flush() throws IOException {
        LogWriter.Step step = log().writeOnce();
        while (step != LogWriter.Step.IDLE) {
            if (step == LogWriter.Step.STARVED) {
                assertThat(log().maintainOnce()).isEqualTo(SegmentMaintenance.Result.PROGRESSED);
            }
            step = log().writeOnce();
        }
    }

    void maintain() {
        for (SegmentMaintenance.Result chore = SegmentMaintenance.Result.PROGRESSED;
                chore == SegmentMaintenance.Result.PROGRESSED; ) {
            chore = log().maintainOnce();
        }
    }

    @Override
    public void durable(long sequence) {
        assertThat(sequence).isGreaterThanOrEqualTo(durable);
        durable = sequence;
    }

    @Override
    public void failed(Throwable cause) {
        failures.add(cause);
    }

    /** Returns pseudo-random bytes determined by the seed and length. */
    public static Bytes record(long seed, int length) {
        byte[] bytes = new byte[length];
        long state = seed * 0x9E37_79B9_7F4A_7C15L + 1;
        for (int i = 0; i < length; i++) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
            bytes[i] = (byte) state;
        }
        return Bytes.wrap(bytes);
    }
}

package io.quorate.benchmarks.micro;

import io.quorate.api.Bytes;
import io.quorate.core.log.LogRecord;
import io.quorate.core.wire.LogRecordCodecV1;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Encoding and decoding of a log entry. */
@State(Scope.Thread)
public class EntryCodecBenchmark {
    /** The number of puts per entry: one in a lightly loaded cluster, many in a busy one. */
    @Param({"1", "32"})
    public int puts;

    private LogRecord written = new LogRecord.EntryWritten(0, SampleEntries.at(1, 1));
    private Bytes encoded = Bytes.EMPTY;

    @Setup
    public void prepare() {
        written = new LogRecord.EntryWritten(0, SampleEntries.at(1, puts));
        encoded = LogRecordCodecV1.encode(written);
    }

    @Benchmark
    public Bytes encode() {
        return LogRecordCodecV1.encode(written);
    }

    @Benchmark
    public LogRecord decode() {
        return LogRecordCodecV1.decode(encoded);
    }
}

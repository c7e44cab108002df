package io.quorate.benchmarks.micro;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.wire.ByteWriter;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The per-entry work of a replica: appending, computing the commit index, and applying. */
@State(Scope.Thread)
public class ReplicaBenchmark {
    private static final int ENTRIES = 1_000;
    private static final LogPosition START = new LogPosition(0, 0);
    private static final long RETAINED_BYTES = 64 << 10;

    private final List<Entry> entries = LongStream.rangeClosed(1, ENTRIES)
            .mapToObj(index -> SampleEntries.at(index, 1))
            .toList();
    private final List<Member> members = IntStream.rangeClosed(1, 3)
            .mapToObj(number -> new Member("w" + number, new UUID(0, number)))
            .toList();
    private final Configuration configuration = new Configuration(members, 2);

    /** Appends entries, marks them durable and trims the log. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public ReplicaLog append() {
        ReplicaLog log = new ReplicaLog(START);
        for (Entry entry : entries) {
            log.append(entry, entry.index());
            log.durableUpTo(entry.index());
            log.trim(entry.index(), RETAINED_BYTES);
        }
        return log;
    }

    /** Computes the commit index for a write quorum of two out of three. */
    @Benchmark
    public long quorumCount() {
        return Rules.STANDARD.committed(configuration, 42, new long[] {41, 40}, 1);
    }

    /** Applies single-put entries to the in-memory key table. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public KeyTable apply() {
        KeyTable table = new KeyTable(START, 0, ClockOffset.NONE, 0, 1, new ByteWriter());
        for (Entry entry : entries) {
            table.apply(entry);
        }
        return table;
    }
}

package io.quorate.benchmarks.stores;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.report.Costs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Counts what all threads of a JVM use during a load. It needs nothing of Quorate, so it works with any build. */
final class CostMeter implements MeasurementListener, AutoCloseable {
    private static final Program PERF = new Program("perf", "perf", "linux-perf");
    private static final String TRACEPOINT = "raw_syscalls:sys_enter";
    private static final Pattern PERF_COUNT = Pattern.compile(",(\\d+),," + TRACEPOINT);

    private record Totals(
            long allocatedBytes, String gcLog, long systemCalls, long readsAndWrites, long diskBytes, long cpuMicros) {}

    private final long pid;
    private final Path gcLog;
    private final JMXConnector connector;
    private final ThreadMXBean threads;
    private final Optional<ChildProcess> perf;
    private Totals start;
    private Totals end;

    /** Attaches to a JVM that was started with {@link #javaOptions}. */
    @SuppressWarnings("BanJNDI") // The address comes from a child process.
    CostMeter(Workspace workspace, long pid) throws IOException {
        this.pid = pid;
        this.gcLog = gcLog(workspace);
        this.connector = JMXConnectorFactory.connect(managementAddress(pid));
        this.threads = ManagementFactory.getPlatformMXBean(connector.getMBeanServerConnection(), ThreadMXBean.class);
        this.perf = PERF.found()
                .map(program -> workspace.start(
                        "perf",
                        List.of(
                                program.toString(),
                                "stat",
                                "-x,",
                                "--interval-print=100",
                                "--event=" + TRACEPOINT,
                                "--pid=" + pid)));
        this.start = totals();
        this.end = start;
    }

    static String javaOptions(Workspace workspace) {
        return "-Djava.rmi.server.hostname=127.0.0.1 " + GcLog.OPTION.formatted(gcLog(workspace));
    }

    private static Path gcLog(Workspace workspace) {
        return workspace.directory().resolve("gc.log");
    }

    private static JMXServiceURL managementAddress(long pid) throws IOException {
        try {
            VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
            try {
                return new JMXServiceURL(jvm.startLocalManagementAgent());
            } finally {
                jvm.detach();
            }
        } catch (AttachNotSupportedException e) {
            throw new IOException(e);
        }
    }

    /** Returns the name of the collector, and fails if {@link GcLog} cannot read its log. */
    String collector() {
        return Stream.of("G1", "Serial")
                .filter(name -> start.gcLog().contains("Using " + name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("Costs can only be measured with G1 or the serial collector."));
    }

    @Override
    public void onStart() {
        start = totals();
    }

    @Override
    public void onEnd() {
        end = totals();
    }

    private Totals totals() {
        return Unchecked.io(() -> new Totals(
                threads.getTotalThreadAllocatedBytes(),
                Files.readString(gcLog),
                PERF_COUNT
                        .matcher(perf.map(ChildProcess::output).orElse(""))
                        .results()
                        .mapToLong(count -> Long.parseLong(count.group(1)))
                        .sum(),
                ProcessStats.io(pid, "syscr") + ProcessStats.io(pid, "syscw"),
                ProcessStats.io(pid, "write_bytes"),
                ProcessStats.cpuMicros(pid)));
    }

    /** Returns the costs of the load that was observed last. */
    Costs costs(PeersWorkload workload, LoadResult result) {
        GcLog collections = GcLog.parse(end.gcLog().substring(start.gcLog().length()));
        double operations = (double) result.operations();
        return new Costs(
                workload.toString(),
                result.perSecond(),
                (end.allocatedBytes() - start.allocatedBytes()) / operations,
                collections.promotedBytes() / operations,
                collections.youngCollections(),
                collections.fullCollections(),
                end.systemCalls() == 0 ? null : (end.systemCalls() - start.systemCalls()) / operations,
                (end.readsAndWrites() - start.readsAndWrites()) / operations,
                (end.diskBytes() - start.diskBytes()) / operations,
                (end.cpuMicros() - start.cpuMicros()) / operations,
                result.refused());
    }

    @Override
    public void close() throws IOException {
        perf.ifPresent(ChildProcess::close);
        connector.close();
    }
}

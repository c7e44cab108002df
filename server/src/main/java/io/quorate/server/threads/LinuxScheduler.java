package io.quorate.server.threads;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the scheduling of the calling thread, and of those that it starts later. None of this needs a privilege. It
 * does nothing on other systems, and failures are ignored, because only latency depends on it.
 */
final class LinuxScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(LinuxScheduler.class);

    private static final int SCHED_OTHER = 0;
    private static final int SCHED_BATCH = 3;
    private static final int THIS_THREAD = 0;
    private static final int FAILED = -1;
    private static final Path STATISTICS = Path.of("/proc/thread-self/schedstat");

    private static final Optional<MethodHandle> NICE = function("nice", JAVA_INT);
    private static final Optional<MethodHandle> GET_CLASS = function("sched_getscheduler", JAVA_INT);
    private static final Optional<MethodHandle> SET_CLASS = function("sched_setscheduler", JAVA_INT, JAVA_INT, ADDRESS);

    /** Whether the process was started in the batch class, as the launcher does. */
    static final boolean STARTED_AS_BATCH = call(GET_CLASS, THIS_THREAD) == SCHED_BATCH;

    private LinuxScheduler() {}

    static void nice(int increment) {
        call(NICE, increment);
    }

    /** Returns how long the thread has run or waited for a core. Some kernels do not count the waits. */
    static long runnableNanos() {
        long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        try {
            return cpuNanos + Long.parseLong(Files.readString(STATISTICS).split(" ", -1)[1]);
        } catch (IOException | RuntimeException unavailable) {
            return cpuNanos;
        }
    }

    /** A thread in the batch class does not preempt another when it wakes up. */
    static void setBatch(boolean isBatch) {
        try (Arena arena = Arena.ofConfined()) {
            // Both classes take a sched_param with the priority 0.
            call(SET_CLASS, THIS_THREAD, isBatch ? SCHED_BATCH : SCHED_OTHER, arena.allocate(JAVA_INT));
        }
    }

    @SuppressWarnings("restricted") // The launcher enables native access, which RocksDB needs too.
    private static Optional<MethodHandle> function(String name, MemoryLayout... parameters) {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            return Optional.empty();
        }
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, FunctionDescriptor.of(JAVA_INT, parameters)));
    }

    private static int call(Optional<MethodHandle> function, Object... arguments) {
        try {
            return function.isEmpty() ? FAILED : (int) function.get().invokeWithArguments(arguments);
        } catch (Throwable e) {
            LOG.debug("Cannot change the scheduling of a thread", e);
            return FAILED;
        }
    }
}

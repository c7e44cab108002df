package io.quorate.platform.threads;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the scheduling of the calling thread, and of those that it starts later. None of this needs a privilege. It
 * does nothing on other systems, and failures are ignored, because only latency depends on it.
 */
final class LinuxScheduler {

    /**
     * How soon a thread gets a core, but not how much of it. From Linux 6.12 on, a thread that wakes up can interrupt
     * one with a longer time slice. Earlier kernels ignore the slices.
     */
    enum Role {
        PREEMPTS(SCHED_OTHER, 300_000),
        /** Lets the running thread finish, and has the kernel's default slice of 1 to 3 ms. */
        WAITS(SCHED_BATCH, 0),
        YIELDS(SCHED_BATCH, 8_000_000);

        private final int schedulingClass;
        private final long sliceNanos;

        Role(int schedulingClass, long sliceNanos) {
            this.schedulingClass = schedulingClass;
            this.sliceNanos = sliceNanos;
        }
    }

    private static final int THIS_THREAD = 0;

    private static final Logger LOG = LoggerFactory.getLogger(LinuxScheduler.class);

    private static final int SCHED_OTHER = 0;
    private static final int SCHED_BATCH = 3;
    private static final int FAILED = -1;
    private static final Path STATISTICS = Path.of("/proc/thread-self/schedstat");
    private static final int PRIO_PROCESS = 0;

    /** The number of {@code sched_setattr} by architecture. Only recent C libraries have a function for it. */
    private static final Map<String, Long> SET_ATTRIBUTES = Map.of("amd64", 314L, "aarch64", 274L);

    /** The layout of {@code struct sched_attr}, which starts with its size. */
    private static final int ATTRIBUTES_BYTES = 48;

    private static final int CLASS_OFFSET = 4;
    private static final int NICE_OFFSET = 16;
    private static final int SLICE_OFFSET = 24;

    private static final Optional<MethodHandle> NICE = function("nice", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final Optional<MethodHandle> GET_NICE =
            function("getpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final Optional<MethodHandle> GET_CLASS =
            function("sched_getscheduler", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final Optional<MethodHandle> SYSTEM_CALL = function(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));

    /** Whether the process was started in the batch class, as the launcher does. */
    static final boolean STARTED_AS_BATCH = call(GET_CLASS, THIS_THREAD) == SCHED_BATCH;

    private LinuxScheduler() {}

    static void nice(int increment) {
        call(NICE, increment);
    }

    /** Returns how long the thread has waited for a core, or 0 if the kernel does not count that. */
    static long waitedNanos() {
        try {
            return Long.parseLong(Files.readString(STATISTICS).split(" ", -1)[1]);
        } catch (IOException | RuntimeException unavailable) {
            return 0;
        }
    }

    /** Does nothing in a process that the launcher has not started, such as one that embeds a cluster. */
    static void set(Role role) {
        Long number = SET_ATTRIBUTES.get(System.getProperty("os.arch"));
        if (!STARTED_AS_BATCH || number == null) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
            attributes.set(JAVA_INT, 0, ATTRIBUTES_BYTES);
            attributes.set(JAVA_INT, CLASS_OFFSET, role.schedulingClass);
            attributes.set(JAVA_INT, NICE_OFFSET, call(GET_NICE, PRIO_PROCESS, THIS_THREAD));
            attributes.set(JAVA_LONG, SLICE_OFFSET, role.sliceNanos);
            call(SYSTEM_CALL, number, (long) THIS_THREAD, attributes, 0L);
        }
    }

    @SuppressWarnings("restricted") // The launcher enables native access, which RocksDB needs too.
    private static Optional<MethodHandle> function(
            String name, FunctionDescriptor signature, Linker.Option... options) {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            return Optional.empty();
        }
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup().find(name).map(address -> linker.downcallHandle(address, signature, options));
    }

    private static int call(Optional<MethodHandle> function, Object... arguments) {
        try {
            return function.isEmpty() ? FAILED : ((Number) function.get().invokeWithArguments(arguments)).intValue();
        } catch (Throwable e) {
            LOG.debug("Cannot change the scheduling of a thread", e);
            return FAILED;
        }
    }
}

package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import java.lang.management.ManagementFactory;

/** Facts about the environment that the process runs in. */
final class HostEnvironment {
    private HostEnvironment() {}

    /** Whether the process runs in the container image, which sets {@code QUORATE_IMAGE}. */
    static boolean inImage() {
        return "1".equals(System.getenv("QUORATE_IMAGE"));
    }

    /** The JVM silently ignores a cache that does not fit it or the jars, and then shares no classes. */
    static boolean usesAotCache() {
        return System.getProperty("java.vm.info", "").contains("sharing")
                && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .anyMatch(option -> option.startsWith("-XX:AOTCache="));
    }

    /** Warns if the heap cannot hold an explicit MEMORY, or half of a worker's part of the smallest default. */
    static void warnIfLowMemory(Settings settings, MemoryBudget budget, int workersPerProcess, Output output) {
        long requestedBytes =
                settings.isGiven(Setting.MEMORY) ? settings.bytes(Setting.MEMORY) : MemoryBudget.MIN_DEFAULT_BYTES;
        if (settings.isGiven(Setting.MEMORY) || budget.tableBytes() < requestedBytes / 2 / workersPerProcess) {
            budget.heapWarning(workersPerProcess, requestedBytes).ifPresent(output::note);
        }
    }
}

package io.quorate.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The CPU use of an idle cluster.
 *
 * @param workers the number of workers, in addition to one controller
 * @param quietSeconds the idle time before the measurement
 * @param seconds the duration of the measurement
 * @param parts the CPU use of each process
 */
public record Idle(int workers, double quietSeconds, double seconds, List<ProcessUsage> parts) {
    /**
     * The CPU use of one process.
     *
     * @param isServer true for a controller or worker, false for the supervisor
     */
    public record ProcessUsage(String name, boolean isServer, double percentOfCore) {}

    public Idle {
        parts = List.copyOf(parts);
    }

    /** Returns the CPU use of all controllers and workers, in percent of one core. */
    public double percent() {
        return parts.stream()
                .filter(ProcessUsage::isServer)
                .mapToDouble(ProcessUsage::percentOfCore)
                .sum();
    }

    public String text() {
        return String.format(
                Locale.ROOT,
                "idle: %.2f %% of a core for a controller and %d workers, over %.0f s after %.0f s of settling (%s)",
                percent(),
                workers,
                seconds,
                quietSeconds,
                parts.stream()
                        .map(part -> String.format(Locale.ROOT, "%s %.2f %%", part.name(), part.percentOfCore()))
                        .collect(Collectors.joining(", ")));
    }
}

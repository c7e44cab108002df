package io.quorate.benchmarks.report;

import java.time.LocalDate;
import java.util.List;

/**
 * The environment and parameters of a run.
 *
 * @param command the command that repeats the run
 * @param versions the versions of the stores
 */
public record RunDescription(
        LocalDate day,
        String machine,
        List<String> versions,
        String command,
        int rounds,
        double seconds,
        int keys,
        int valueBytes) {}

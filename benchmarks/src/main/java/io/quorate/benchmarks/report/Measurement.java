package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;

/**
 * One workload on one subject in one round.
 *
 * @param round starts at 1
 * @param cpuMicros the CPU time of all server processes per operation
 * @param memoryBytes the memory of all server processes at the end
 */
public record Measurement(Series series, int round, LoadResult result, double cpuMicros, long memoryBytes) {}

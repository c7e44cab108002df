package io.quorate.benchmarks.load;

import java.time.Duration;

/** The duration of a load, whose warm-up is not measured. */
public record Timing(Duration warmUp, Duration measured) {}

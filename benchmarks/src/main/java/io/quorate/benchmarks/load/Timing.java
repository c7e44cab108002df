package io.quorate.benchmarks.load;

import java.time.Duration;

/**
 * The duration and request rate of a load.
 *
 * @param warmUp not measured; open-loop requests still unsent at its end are dropped
 * @param perSecond the rate of an open loop, or 0 for a closed loop
 */
public record Timing(Duration warmUp, Duration measured, double perSecond) {}

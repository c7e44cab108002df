package io.quorate.acceptance.torture.client;

import io.quorate.simulation.history.Result;
import java.util.Map;

/**
 * The contents of a restored cluster. A restore point gives the same guarantee as a read of every key over the interval
 * in which the point was taken, so a restore is added to the history as such reads and checked with it.
 *
 * @param name the client name of these reads
 * @param startNanos the start of the restore point's interval, on the history's clock
 */
public record RestoredState(String name, long startNanos, long endNanos, Map<String, Result.ReadValue> keys) {}

package io.quorate.acceptance.torture.client;

import io.quorate.simulation.history.Result;
import java.util.Map;

/**
 * What a restored cluster serves. A mark promises just what a read of every key would, had it begun and ended with the
 * mark. So a restore joins the history as such reads, and is judged with it.
 *
 * @param name stands for the client of these reads
 * @param beganNanos when the mark began, by the history's clock
 * @param keys all that it has
 */
public record RestoredState(String name, long beganNanos, long endedNanos, Map<String, Result.ReadValue> keys) {}

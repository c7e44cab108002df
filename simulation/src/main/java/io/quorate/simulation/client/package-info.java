/**
 * Simulated clients that write, read, scan, watch and retry.
 *
 * <p>{@link io.quorate.simulation.client.Clients#operate} sends the next call. Each response is checked against the
 * committed log, and {@link io.quorate.simulation.client.Clients#check} finally checks that the history is
 * linearizable.
 */
@NullMarked
package io.quorate.simulation.client;

import org.jspecify.annotations.NullMarked;

/**
 * A whole cluster in one thread under virtual time: everything that happens follows from one seed.
 *
 * <p>{@link io.quorate.simulation.SeedRun#run} runs a seed and reports the first promise that was broken;
 * {@link io.quorate.simulation.Shrinker} then looks for fewer faults that are enough. The rooms, each of which uses only
 * those before it: {@code history} (are the answers linearizable), {@code machine} (clock, disk, network), {@code cluster}
 * (workers and controllers with their production cores), {@code check} (what must hold of every replica), {@code client}
 * (calls and what their answers must be), {@code fault} (what goes wrong), this package, which runs them together,
 * {@code film} (a run recorded for people) and {@code lab} (runs that a person steers).
 */
@NullMarked
package io.quorate.simulation;

import org.jspecify.annotations.NullMarked;

/**
 * Records a run for people to watch. A {@link io.quorate.simulation.film.Camera} looks at one partition of a simulated
 * cluster after every step and puts what changed on a {@link io.quorate.simulation.film.Reel}, with sentences that say which
 * rule is at work. The result is a {@link io.quorate.simulation.film.Film}: plain values, in which a player looks up any
 * moment without running anything.
 */
@NullMarked
package io.quorate.simulation.film;

import org.jspecify.annotations.NullMarked;

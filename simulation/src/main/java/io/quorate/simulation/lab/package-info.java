/**
 * Runs that a person steers. An {@link io.quorate.simulation.lab.Experiment} gives clicks to a model of a store, each at its
 * virtual time, and films what follows. The model is Quorate's production core, that core with one rule made wrong, or the
 * prototype that Quorate grew from. Nothing is kept between runs: a {@link io.quorate.simulation.lab.LabLink} says all there
 * is to say, and {@link io.quorate.simulation.lab.Playback#of} makes its films. A lesson is a script that finds its clicks by
 * waiting for conditions.
 */
@NullMarked
package io.quorate.simulation.lab;

import org.jspecify.annotations.NullMarked;

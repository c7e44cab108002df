/**
 * Records a run for people to watch. A {@link io.quorate.simulation.recording.Camera} looks at one partition of a simulated
 * cluster after every step and puts what changed on a {@link io.quorate.simulation.recording.Reel}, with sentences that say which
 * rule is at work. The result is a {@link io.quorate.simulation.recording.Film}: plain values, in which a player looks up any
 * moment without running anything.
 */
@NullMarked
package io.quorate.simulation.recording;

import org.jspecify.annotations.NullMarked;

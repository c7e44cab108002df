/**
 * Records a run for people to watch. A {@link io.quorate.simulation.recording.PartitionRecorder} looks at one partition of a simulated
 * cluster after every step and puts what changed on a {@link io.quorate.simulation.recording.RecordingBuilder}, with sentences that say which
 * rule is at work. The result is a {@link io.quorate.simulation.recording.Recording}: plain values, in which a player looks up any
 * moment without running anything.
 */
@NullMarked
package io.quorate.simulation.recording;

import org.jspecify.annotations.NullMarked;

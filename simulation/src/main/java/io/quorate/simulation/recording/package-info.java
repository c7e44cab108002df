/**
 * Records runs for playback in the lab. A {@link io.quorate.simulation.recording.PartitionRecorder} inspects one
 * partition after every step and adds the changes, with commentary on the protocol rules, to a {@link
 * io.quorate.simulation.recording.RecordingBuilder}. The resulting {@link io.quorate.simulation.recording.Recording} is
 * plain data, so the player can seek to any time without running the simulation.
 */
@NullMarked
package io.quorate.simulation.recording;

import org.jspecify.annotations.NullMarked;

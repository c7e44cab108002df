/**
 * Simulated hardware. {@link io.quorate.simulation.machine.Timeline} provides virtual time and schedules steps. Clocks,
 * disks and the network fail as real ones do.
 */
@NullMarked
package io.quorate.simulation.machine;

import org.jspecify.annotations.NullMarked;

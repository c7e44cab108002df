/**
 * Workers and controllers that run the production core on simulated machines.
 *
 * <p>{@link io.quorate.simulation.cluster.SimulatedCluster#start} starts all nodes, and an {@link
 * io.quorate.simulation.cluster.Observer} receives their events. {@link io.quorate.simulation.cluster.InjectedBug}
 * lists the deliberate bugs, and {@link io.quorate.simulation.cluster.Coverage} counts which faults hit which protocol
 * steps.
 */
@NullMarked
package io.quorate.simulation.cluster;

import org.jspecify.annotations.NullMarked;

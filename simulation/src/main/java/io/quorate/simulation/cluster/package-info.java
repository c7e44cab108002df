/**
 * Workers and controllers with their production cores on simulated machines.
 *
 * <p>{@link io.quorate.simulation.cluster.SimulatedCluster#start} starts every process. An
 * {@link io.quorate.simulation.cluster.Observer} hears of each answer, turn and decision. A
 * {@link io.quorate.simulation.cluster.InjectedBug} is a rule made wrong on purpose, and
 * {@link io.quorate.simulation.cluster.Coverage} counts which faults met which steps of the protocol.
 */
@NullMarked
package io.quorate.simulation.cluster;

import org.jspecify.annotations.NullMarked;

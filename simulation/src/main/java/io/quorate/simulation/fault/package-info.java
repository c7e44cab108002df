/**
 * Fault injection. {@link io.quorate.simulation.fault.FaultPlan#of} generates the faults from the seed before the run,
 * and {@link io.quorate.simulation.fault.FaultInjector} injects them.
 */
@NullMarked
package io.quorate.simulation.fault;

import org.jspecify.annotations.NullMarked;

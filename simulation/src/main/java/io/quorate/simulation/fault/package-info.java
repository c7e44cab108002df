/**
 * What goes wrong: {@link io.quorate.simulation.fault.FaultPlan#of} draws it from the seed before the run begins, so that
 * any of it can be left out, and {@link io.quorate.simulation.fault.FaultInjector} makes it happen.
 */
@NullMarked
package io.quorate.simulation.fault;

import org.jspecify.annotations.NullMarked;

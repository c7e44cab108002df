/**
 * Fault injection. {@link io.quorate.acceptance.torture.fault.FaultScheduler} schedules the faults and waits for recovery after
 * each.
 */
@NullMarked
package io.quorate.acceptance.torture.fault;

import org.jspecify.annotations.NullMarked;

/**
 * What must hold of the replicas: {@link io.quorate.simulation.check.ReplicaChecks#check} looks at a worker after each of
 * its turns, and {@link io.quorate.simulation.check.DurabilityCheck#check} at whether an election could lose what was committed.
 */
@NullMarked
package io.quorate.simulation.check;

import org.jspecify.annotations.NullMarked;

/**
 * Safety checks of the replicas. {@link io.quorate.simulation.check.ReplicaChecks#check} runs after each event loop
 * iteration of a worker, and {@link io.quorate.simulation.check.DurabilityCheck#check} verifies that no election could
 * lose a committed entry.
 */
@NullMarked
package io.quorate.simulation.check;

import org.jspecify.annotations.NullMarked;

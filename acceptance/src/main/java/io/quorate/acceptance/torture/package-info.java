/**
 * The torture test: fault injection against a cluster of real processes.
 *
 * <p>{@link io.quorate.acceptance.torture.Torture#run} starts a cluster, injects faults under client load, heals the
 * cluster and verifies the result. Each subpackage depends only on those before it: {@code machine} (network, small
 * disk, cleanup), {@code cluster} (processes and their status), {@code client} (operations and history checks) and
 * {@code fault} (fault injection).
 */
@NullMarked
package io.quorate.acceptance.torture;

import org.jspecify.annotations.NullMarked;

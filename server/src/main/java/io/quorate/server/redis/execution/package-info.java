/**
 * Executes Redis key commands on the cluster.
 *
 * <p>A command is a {@code KeyOperation}. {@code ScatterGather} splits it by partition, and an {@code Execution} runs
 * each part, either as one write that the leader evaluates or as an optimistic read-modify-write.
 */
@NullMarked
package io.quorate.server.redis.execution;

import org.jspecify.annotations.NullMarked;

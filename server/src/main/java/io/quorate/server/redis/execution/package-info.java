/**
 * How a command over keys is carried out on the cluster.
 *
 * <p>A command is a {@link io.quorate.server.redis.execution.KeyOperation}.
 * {@link io.quorate.server.redis.execution.ScatterGather#run} splits it by partition, and an
 * {@link io.quorate.server.redis.execution.Execution} does each part: as one write where the leader can do it by itself,
 * otherwise by reading the keys, evaluating the command here, and writing on the condition that nothing has changed.
 */
@NullMarked
package io.quorate.server.redis.execution;

import org.jspecify.annotations.NullMarked;

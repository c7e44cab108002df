/**
 * Sends Redis commands to the cluster. {@code PartitionQueues} batches the {@code Call}s of a connection by partition.
 */
@NullMarked
package io.quorate.server.redis.execution;

import org.jspecify.annotations.NullMarked;

/**
 * Sends Redis commands to the cluster. {@code PartitionQueues} queues the {@code Call}s of a connection by partition, a
 * {@code BatchPart} sends the first ones of a queue, and the connection's {@code GatewayClient} submits its requests.
 */
@NullMarked
package io.quorate.resp.execution;

import org.jspecify.annotations.NullMarked;

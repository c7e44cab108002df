/**
 * The model of Redis commands, shared by gateways, leaders and the Lua engine. Each {@code AtomicCommand} of a request runs on a
 * {@code Keyspace}, within a {@code Budget}, and produces a {@code Reply}. {@code RedisEnvironment} is what the leader
 * needs from its worker to do so.
 *
 * <p>A command takes this path:
 *
 * <ol>
 * <li>{@code resp}: {@code CommandDispatcher} looks the command up and authorizes it. {@code KeyCalls} finds
 *     its partition, and {@code PartitionQueues} keeps the connection's commands for that partition in order.
 *     {@code RedisBatchMerger} builds one {@code RedisBatch} from those of all connections.
 * <li>{@code core.worker}: the {@code Gateway} gives a writing request one of its {@code RetrySessions}, and retries it until it has an outcome.
 * <li>{@code core.replica.lead.redis}: {@code RedisEvaluator} passes each command, transaction or script to the {@code CommandEvaluator}. It
 *     reads through a {@code RequestView}, and {@code RedisBatchLog} appends its {@code ChangeSet}, together with its reply for retries.
 * </ol>
 *
 * <p>A published message is a change too. Each replica keeps it in a {@code MessageRing}, from which {@code Feeds}
 * serves it to the {@code MessageFeed} of each worker that has subscribers.
 *
 * <p>A blocking command is a series of requests, which the gateway's {@code BlockedClients} sends. The leader's
 * {@code Waiters} queues and wakes it, but only the gateway's next attempt pops (ADR 43).
 */
@NullMarked
package io.quorate.core.redis;

import org.jspecify.annotations.NullMarked;

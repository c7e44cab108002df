/**
 * The worker's Redis server.
 *
 * <p>{@code WorkerRedis} accepts connections. A {@code RedisConnection} decodes commands, its {@code CommandDispatcher}
 * validates them, its {@code Pipeline} executes them and orders the replies, and its {@code SocketWriter} sends those.
 *
 * <p>Each package depends only on the preceding ones: {@code protocol}, {@code execution}, {@code scan}, {@code client},
 * {@code keyspace}, {@code command}, this one. Commands keep a worker's state in {@code pubsub} (subscriptions, tracking and
 * MONITOR), {@code function} and {@code stats}.
 *
 * <p>Clients share the worker. {@code CommandPermits} limits the time that the gateway spends on them,
 * {@code RedisScheduler} the work of leaders in one iteration, and {@code ClientMemory} their buffers (ADR 50).
 * {@code core.redis} traces a command from here to the log.
 */
@NullMarked
package io.quorate.resp;

import org.jspecify.annotations.NullMarked;

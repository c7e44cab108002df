/**
 * The worker's Redis server.
 *
 * <p>{@code WorkerRedis} accepts connections. A {@code RedisConnection} decodes commands, its {@code CommandDispatcher}
 * validates them, and its {@code Pipeline} executes them and orders the replies.
 *
 * <p>Each package depends only on the preceding ones: {@code protocol}, {@code execution}, {@code command}, this one.
 */
@NullMarked
package io.quorate.server.redis;

import org.jspecify.annotations.NullMarked;

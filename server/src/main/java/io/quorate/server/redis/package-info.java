/**
 * The front end of a worker for Redis clients.
 *
 * <p>{@link io.quorate.server.redis.WorkerRedis} listens. Each connection turns bytes into commands, which a
 * {@link io.quorate.server.redis.CommandDispatcher} looks up and hands to the connection's
 * {@link io.quorate.server.redis.Pipeline}: it runs commands about different partitions side by side and answers all of
 * them in order.
 *
 * <p>Rooms, each using only those before it: {@code protocol}, {@code execution}, {@code command}, and this package.
 */
@NullMarked
package io.quorate.server.redis;

import org.jspecify.annotations.NullMarked;

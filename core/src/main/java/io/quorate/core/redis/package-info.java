/**
 * The model of Redis commands, shared by gateways, leaders and the Lua engine.
 *
 * <p>A gateway sends a {@code RunRequest} to a partition's leader. Each of its {@code Unit}s runs on a {@code Keyspace},
 * within a {@code Budget}, and produces a {@code Reply}. {@code RedisEnvironment} is what the leader needs from its
 * worker to do so.
 */
@NullMarked
package io.quorate.core.redis;

import org.jspecify.annotations.NullMarked;

/**
 * The Redis commands that run at a partition's leader. Each is one row of the {@code LeaderCommands} table and one
 * function. The {@code Interpreter} calls the same function for a direct call, a transaction and a script.
 */
@NullMarked
package io.quorate.core.redis.command;

import org.jspecify.annotations.NullMarked;

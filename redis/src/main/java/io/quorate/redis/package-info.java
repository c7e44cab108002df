/**
 * The Redis commands that run at a partition's leader. Each is one row of the {@code LeaderCommands} table and one
 * function on a {@code Keyspace}. The {@code Interpreter} calls the same function for a direct call, a transaction and a
 * script. The core knows this module only as a {@code CommandEngine} (ADR 134), and {@code core.redis} traces a command.
 */
@NullMarked
package io.quorate.redis;

import org.jspecify.annotations.NullMarked;

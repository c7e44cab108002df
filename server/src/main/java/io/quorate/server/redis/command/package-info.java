/**
 * The supported Redis commands.
 *
 * <p>{@code CommandTable} maps a name to its {@code CommandSpec}, which validates the arguments and returns a {@code
 * Prepared} command. The {@code …Commands} classes define the specs by group. {@code ClientState} holds the state of a
 * connection.
 */
@NullMarked
package io.quorate.server.redis.command;

import org.jspecify.annotations.NullMarked;

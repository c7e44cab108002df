/**
 * The commands that the gateway serves. The {@code …Commands} classes define them by group, and {@code CommandTable} joins
 * them with those of {@code keyspace} and of the leaders.
 */
@NullMarked
package io.quorate.resp.command;

import org.jspecify.annotations.NullMarked;

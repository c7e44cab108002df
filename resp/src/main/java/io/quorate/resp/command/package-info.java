/**
 * The commands that the gateway serves. The {@code …Commands} classes define them by group, and {@code CommandTable} joins
 * them with those of {@code keyspace} and of the leaders.
 *
 * <p>In a transaction, the commands that the gateway answers by itself run when they are queued, and {@code EXEC}
 * reports an unknown subcommand. {@code WATCH} of a missing key also aborts after a flush in its partition, if the key
 * had expired but was not removed yet, or if more than 4,096 other missing keys are watched and 4,096 are removed. It
 * detects changes to consumer groups, {@code XSETID}, and a failed {@code BITFIELD} that extends a value.
 */
@NullMarked
package io.quorate.resp.command;

import org.jspecify.annotations.NullMarked;

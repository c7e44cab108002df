/**
 * The log in which a worker's records become durable.
 *
 * <p>{@link io.quorate.server.log.LogOpener#open} reads what is there and hands out the open log; {@link
 * io.quorate.server.log.SharedLog#append} takes a record, and {@link io.quorate.server.log.SharedLog#write} has all that
 * were taken written; the listener hears of them once they are on disk. One thread writes: what arrives while a block is
 * being written goes into the next one. Another thread makes the next segment ready and recycles old ones once {@link
 * io.quorate.server.log.SharedLog#release} says that nobody needs them.
 *
 * <p>Rooms, each using only those before it: {@code disk}, {@code block}, and this package.
 */
@NullMarked
package io.quorate.server.log;

import org.jspecify.annotations.NullMarked;

/** Turns the keys and commands of a replication stream into operations on the target, without I/O. */
@NullMarked
package io.quorate.transfer.migrate.translate;

import org.jspecify.annotations.NullMarked;

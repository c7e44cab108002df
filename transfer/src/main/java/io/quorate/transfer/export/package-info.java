/** Exports the keys of a cluster as JSON Lines, as a directory or as an RDB file. */
@NullMarked
package io.quorate.transfer.export;

import org.jspecify.annotations.NullMarked;

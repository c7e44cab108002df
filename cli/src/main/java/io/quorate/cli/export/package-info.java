/** Exports the keys of a cluster as JSON Lines, as a directory or as an RDB file. */
@NullMarked
package io.quorate.cli.export;

import org.jspecify.annotations.NullMarked;

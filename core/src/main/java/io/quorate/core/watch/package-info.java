/** Watches and pub/sub feeds across partitions, and the positions from which they resume. */
@NullMarked
package io.quorate.core.watch;

import org.jspecify.annotations.NullMarked;

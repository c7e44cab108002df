/** What a leader keeps in memory for the tools that copy its keys: snapshots, and the names of changed keys. */
@NullMarked
package io.quorate.core.replica.copy;

import org.jspecify.annotations.NullMarked;

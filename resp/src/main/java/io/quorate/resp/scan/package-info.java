/** Reads and counts the keys of a database across its partitions. */
@NullMarked
package io.quorate.resp.scan;

import org.jspecify.annotations.NullMarked;

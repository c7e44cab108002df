/** Scans across partitions, merged from the pages of each partition. */
@NullMarked
package io.quorate.core.scan;

import org.jspecify.annotations.NullMarked;

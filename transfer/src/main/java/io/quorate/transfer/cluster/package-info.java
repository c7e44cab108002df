/** Reads and writes the keys of a running cluster, and asks its controllers what a transfer has to know. */
@NullMarked
package io.quorate.transfer.cluster;

import org.jspecify.annotations.NullMarked;

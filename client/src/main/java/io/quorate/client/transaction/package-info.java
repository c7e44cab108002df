/** The public types of transactions over keys of any partitions. */
@NullMarked
package io.quorate.client.transaction;

import org.jspecify.annotations.NullMarked;

/** Writes any source to a cluster, in batches and resumably. */
@NullMarked
package io.quorate.transfer.importer;

import org.jspecify.annotations.NullMarked;

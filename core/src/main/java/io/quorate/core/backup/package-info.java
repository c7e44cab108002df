/**
 * What a backup consists of. Leaders store full copies of their partitions and, in between, increments with the entries
 * that they commit ({@link BackupFile}). The active controller takes a {@link RestorePoint} every second, and writes marks and
 * files into a catalog ({@link CatalogPage}). {@link Coverage#chainTo} says whether the files lead to a mark.
 *
 * <p>Everything in a catalog is a fact about committed entries, so it stays true whoever wrote it, and however often.
 */
@NullMarked
package io.quorate.core.backup;

import org.jspecify.annotations.NullMarked;

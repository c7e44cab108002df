/**
 * The model of continuous backup and point-in-time recovery. Leaders store full backups of their partitions and, in
 * between, incremental backups of the entries they commit ({@link BackupFile}). The active controller takes a {@link
 * RestorePoint} every second, and records restore points and files in a catalog ({@link CatalogPage}). {@link
 * Coverage#chainTo} determines whether the files suffice to reach a restore point.
 *
 * <p>A catalog contains only facts about committed entries, so it stays correct whichever controller writes them, and
 * however often.
 */
@NullMarked
package io.quorate.core.backup;

import org.jspecify.annotations.NullMarked;

/**
 * Backup files in a directory or an S3 bucket. {@link Archive} reads and writes single files. Workers upload through a
 * {@link Spool}, and the active controller through a {@link CatalogWriter}. Readers open the {@link Catalog}, and
 * {@link Replay} reconstructs the state at a restore point. All operations block, and throw {@link BackupException}.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.storage.backup;

import org.jspecify.annotations.NullMarked;

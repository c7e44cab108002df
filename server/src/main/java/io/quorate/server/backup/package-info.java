/**
 * The files of a backup, in a folder or a bucket. An {@link Archive} reads and writes single ones. Workers store theirs
 * through a {@link Spool}, the active controller through a {@link CatalogWriter}. Readers open the {@link Catalog}, and
 * {@link Replay} puts the state at a mark together. Everything here blocks, and throws {@link BackupException}.
 */
@NullMarked
package io.quorate.server.backup;

import org.jspecify.annotations.NullMarked;

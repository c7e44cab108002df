/**
 * What the active controller does every second while a backup or a restore runs: {@link BackupRounds#ask} and {@link
 * RestoreRounds#ask} derive from what was heard what each worker is told, so a lost message is repeated.
 */
@NullMarked
package io.quorate.core.controller.backup;

import org.jspecify.annotations.NullMarked;

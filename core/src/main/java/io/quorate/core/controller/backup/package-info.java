/**
 * What the active controller does every second while a backup or a restore runs: {@link BackupScheduler#nextRound} and {@link
 * RestoreScheduler#nextRound} derive from what was heard what each worker is told, so a lost message is repeated.
 */
@NullMarked
package io.quorate.core.controller.backup;

import org.jspecify.annotations.NullMarked;

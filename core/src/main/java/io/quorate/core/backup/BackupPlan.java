package io.quorate.core.backup;

/**
 * The configuration of a continuous backup.
 *
 * @param target a directory or an S3 URL; never contains credentials
 * @param everyMillis the maximum age of a partition's full backup
 * @param bytesPerSecond the limit on each worker's read rate for full backups
 * @param startedMillis when the backup was started; older full backups are ignored
 */
public record BackupPlan(String target, long everyMillis, long bytesPerSecond, long startedMillis) {}

package io.quorate.core.backup;

/**
 * Where and how a cluster backs itself up.
 *
 * @param target a folder or an S3 address; never a secret
 * @param everyMillis how old a partition's full copy may get
 * @param bytesPerSecond how fast each worker reads for full copies
 * @param startedMillis when it was asked for; full copies from before then do not count
 */
public record BackupPlan(String target, long everyMillis, long bytesPerSecond, long startedMillis) {}

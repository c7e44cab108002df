package io.quorate.core.wire;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.BackupMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** One sample of each backup message. */
public final class BackupSamples {
    private static final BackupPlan PLAN = new BackupPlan("s3://b/p", 60_000, 1 << 20, 1_750_000_000_123L);
    private static final LogPosition END = new LogPosition(3, 700);
    private static final Restore RESTORE =
            new Restore("/b", new RestorePoint.Location("catalog/0-1", 4), END, Restore.Stage.REFUSED, "in use");

    public static final BackupState STATE = new BackupState(1, Optional.of(PLAN), Optional.of(RESTORE), List.of(-5L));

    static final List<BackupMessage> MESSAGES = List.of(
            new BackupMessage.Round(
                    PLAN, -5, new RoundId(1, 99), Map.of(2, END), List.of(2), List.of("increments/1-2"), true),
            new BackupMessage.CommitPositions(-5, 99, Map.of(2, END)),
            new BackupMessage.Stored(
                    -5,
                    List.of(
                            new BackupFile.FullBackup("copies/1-2", 900, 1, 2, END, 17, ClockOffset.NONE, 18),
                            new BackupFile.Increment(
                                    "increments/1-2", 80, List.of(new EntryRange(2, new LogPosition(2, 650), END)))),
                    80,
                    true,
                    "away"),
            new BackupMessage.Stopped(),
            new BackupMessage.RestoreRequest(RESTORE, List.of(0, 2)),
            new BackupMessage.RestoreProgress(RESTORE, new UUID(1, 2), List.of(2), "away"));

    private BackupSamples() {}
}

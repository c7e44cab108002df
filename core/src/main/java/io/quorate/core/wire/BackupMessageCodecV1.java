package io.quorate.core.wire;

import static io.quorate.core.wire.BackupCodecV1.MAX_ITEMS;

import io.quorate.api.Limits;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.message.BackupMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The forms of {@link BackupMessage}s. */
final class BackupMessageCodecV1 {
    private static final int ROUND = 1;
    private static final int ENDS = 2;
    private static final int STORED = 3;
    private static final int STOPPED = 4;
    private static final int RESTORE_WANTED = 5;
    private static final int RESTORE_PROGRESS = 6;

    private BackupMessageCodecV1() {}

    static void write(ByteWriter out, BackupMessage message) {
        switch (message) {
            case BackupMessage.Round round -> {
                out.u8(ROUND);
                BackupCodecV1.writePlan(out, round.plan());
                out.fixed64(round.token());
                out.fixed64(round.requestedNanos());
                writePositions(out, round.covered());
                writePartitions(out, round.toCopy());
                out.list(round.catalogued(), MAX_ITEMS, BackupCodecV1::writeText);
                out.flag(round.labelled());
            }
            case BackupMessage.CommitPositions ends -> {
                out.u8(ENDS);
                out.fixed64(ends.token());
                out.fixed64(ends.requestedNanos());
                writePositions(out, ends.ends());
            }
            case BackupMessage.Stored stored -> {
                out.u8(STORED);
                out.fixed64(stored.token());
                out.list(stored.files(), MAX_ITEMS, BackupCodecV1::writeFile);
                out.nonNegative(stored.spooledBytes());
                out.flag(stored.catchingUp());
                BackupCodecV1.writeText(out, stored.problem());
            }
            case BackupMessage.Stopped _ -> out.u8(STOPPED);
            case BackupMessage.RestoreRequest wanted -> {
                out.u8(RESTORE_WANTED);
                BackupCodecV1.writeRestore(out, wanted.restore());
                writePartitions(out, wanted.partitions());
            }
            case BackupMessage.RestoreProgress progress -> {
                out.u8(RESTORE_PROGRESS);
                BackupCodecV1.writeRestore(out, progress.restore());
                out.uuid(progress.disk());
                writePartitions(out, progress.done());
                BackupCodecV1.writeText(out, progress.problem());
            }
        }
    }

    static BackupMessage read(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case ROUND ->
                new BackupMessage.Round(
                        BackupCodecV1.readPlan(in),
                        in.fixed64(),
                        in.fixed64(),
                        readPositions(in),
                        readPartitions(in),
                        in.list(MAX_ITEMS, 1, BackupCodecV1::readText),
                        in.flag());
            case ENDS -> new BackupMessage.CommitPositions(in.fixed64(), in.fixed64(), readPositions(in));
            case STORED ->
                new BackupMessage.Stored(
                        in.fixed64(),
                        in.list(MAX_ITEMS, 1, BackupCodecV1::readFile),
                        in.nonNegative(),
                        in.flag(),
                        BackupCodecV1.readText(in));
            case STOPPED -> new BackupMessage.Stopped();
            case RESTORE_WANTED -> new BackupMessage.RestoreRequest(BackupCodecV1.readRestore(in), readPartitions(in));
            case RESTORE_PROGRESS ->
                new BackupMessage.RestoreProgress(
                        BackupCodecV1.readRestore(in), in.uuid(), readPartitions(in), BackupCodecV1.readText(in));
            default -> throw in.unknown("kind of message about a backup", kind);
        };
    }

    private static void writePartitions(ByteWriter out, List<Integer> partitions) {
        out.list(partitions, Limits.MAX_PARTITIONS, ClusterCodecV1::writePartition);
    }

    private static List<Integer> readPartitions(ByteReader in) {
        return in.list(Limits.MAX_PARTITIONS, 1, ClusterCodecV1::readPartition);
    }

    private static void writePositions(ByteWriter out, Map<Integer, LogPosition> positions) {
        out.list(positions.entrySet(), Limits.MAX_PARTITIONS, (to, each) -> {
            ClusterCodecV1.writePartition(to, each.getKey());
            ClusterCodecV1.writePosition(to, each.getValue());
        });
    }

    private static Map<Integer, LogPosition> readPositions(ByteReader in) {
        Map<Integer, LogPosition> positions = new TreeMap<>();
        for (int left = in.count(Limits.MAX_PARTITIONS, 1); left > 0; left--) {
            positions.put(ClusterCodecV1.readPartition(in), ClusterCodecV1.readPosition(in));
        }
        return positions;
    }
}

package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullCopy;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The forms of a backup's catalog, and of what is decided about backups. Reading throws {@link MalformedException}. */
public final class BackupCodecV1 {
    /** The most files or marks of a page, and the most ranges of an increment. */
    static final int MAX_ITEMS = 1 << 20;

    private static final int INCREMENT = 0;
    private static final int FULL_COPY = 1;

    /** From feature level 4 on: a full copy, then its clock offset, which is not zero. */
    private static final int OFFSET_FULL_COPY = 2;

    private BackupCodecV1() {}

    public static Bytes encode(CatalogPage page) {
        ByteWriter out = new ByteWriter();
        out.list(page.files(), MAX_ITEMS, BackupCodecV1::writeFile);
        out.list(page.restorePoints(), MAX_ITEMS, (to, mark) -> {
            to.zigzag(mark.startedMillis());
            to.zigzag(mark.endedMillis());
            to.list(mark.ends(), Limits.MAX_PARTITIONS, ClusterCodecV1::writePosition);
        });
        return out.toBytes();
    }

    public static CatalogPage readPage(ByteReader in) {
        return new CatalogPage(
                in.list(MAX_ITEMS, 1, BackupCodecV1::readFile),
                in.list(
                        MAX_ITEMS,
                        1,
                        from -> new RestorePoint(
                                from.zigzag(),
                                from.zigzag(),
                                from.list(Limits.MAX_PARTITIONS, 2, ClusterCodecV1::readPosition))));
    }

    static void writeFile(ByteWriter out, BackupFile file) {
        writeText(out, file.name());
        out.nonNegative(file.bytes());
        switch (file) {
            case Increment increment -> {
                out.u8(INCREMENT);
                writeRanges(out, increment.ranges());
            }
            case FullCopy copy -> {
                out.u8(copy.clockOffset().isNone() ? FULL_COPY : OFFSET_FULL_COPY);
                out.nonNegative(copy.partCount());
                ClusterCodecV1.writePartition(out, copy.partition());
                ClusterCodecV1.writePosition(out, copy.position());
                out.zigzag(copy.logTimeMillis());
                out.zigzag(copy.takenMillis());
                if (!copy.clockOffset().isNone()) {
                    out.zigzag(copy.clockOffset().millis());
                }
            }
        }
    }

    static BackupFile readFile(ByteReader in) {
        String name = readText(in);
        long bytes = in.nonNegative();
        int kind = in.u8();
        return switch (kind) {
            case INCREMENT -> new Increment(name, bytes, readRanges(in));
            case FULL_COPY -> readFullCopy(in, name, bytes);
            case OFFSET_FULL_COPY -> readFullCopy(in, name, bytes).with(ClusterCodecV1.readClockOffset(in));
            default -> throw in.unknown("kind of backup file", kind);
        };
    }

    private static FullCopy readFullCopy(ByteReader in, String name, long bytes) {
        return new FullCopy(
                name,
                bytes,
                in.nonNegativeInt(),
                ClusterCodecV1.readPartition(in),
                ClusterCodecV1.readPosition(in),
                in.zigzag(),
                in.zigzag());
    }

    public static void writeRanges(ByteWriter out, List<EntryRange> ranges) {
        out.list(ranges, MAX_ITEMS, (to, range) -> {
            ClusterCodecV1.writePartition(to, range.partition());
            ClusterCodecV1.writePosition(to, range.after());
            ClusterCodecV1.writePosition(to, range.last());
        });
    }

    public static List<EntryRange> readRanges(ByteReader in) {
        return in.list(
                MAX_ITEMS,
                1,
                from -> new EntryRange(
                        ClusterCodecV1.readPartition(from),
                        ClusterCodecV1.readPosition(from),
                        ClusterCodecV1.readPosition(from)));
    }

    public static void writeState(ByteWriter out, BackupState state) {
        out.nonNegative(state.version());
        out.flag(state.plan().isPresent());
        state.plan().ifPresent(plan -> writePlan(out, plan));
        out.flag(state.restore().isPresent());
        state.restore().ifPresent(restore -> writeRestore(out, restore));
        out.list(state.tokens(), BackupState.MAX_TOKENS, ByteWriter::fixed64);
    }

    public static BackupState readState(ByteReader in) {
        return new BackupState(
                in.nonNegative(),
                in.flag() ? Optional.of(readPlan(in)) : Optional.empty(),
                in.flag() ? Optional.of(readRestore(in)) : Optional.empty(),
                in.list(BackupState.MAX_TOKENS, Long.BYTES, ByteReader::fixed64));
    }

    static void writePlan(ByteWriter out, BackupPlan plan) {
        writeText(out, plan.target());
        out.nonNegative(plan.everyMillis());
        out.nonNegative(plan.bytesPerSecond());
        out.zigzag(plan.startedMillis());
    }

    static BackupPlan readPlan(ByteReader in) {
        return new BackupPlan(readText(in), in.nonNegative(), in.nonNegative(), in.zigzag());
    }

    static void writeRestore(ByteWriter out, Restore restore) {
        writeText(out, restore.target());
        writeText(out, restore.restorePoint().page());
        out.nonNegative(restore.restorePoint().number());
        ClusterCodecV1.writePosition(out, restore.position());
        out.u8(List.of(Restore.Stage.values()).indexOf(restore.stage()));
        writeText(out, restore.rejection());
    }

    static Restore readRestore(ByteReader in) {
        return new Restore(
                readText(in),
                new RestorePoint.Location(readText(in), in.nonNegativeInt()),
                ClusterCodecV1.readPosition(in),
                readStage(in),
                readText(in));
    }

    private static Restore.Stage readStage(ByteReader in) {
        int code = in.u8();
        return Stream.of(Restore.Stage.values())
                .skip(code)
                .findFirst()
                .orElseThrow(() -> in.unknown("stage of a restore", code));
    }

    static void writeText(ByteWriter out, String text) {
        out.text(text, WireLimits.MAX_TEXT_BYTES);
    }

    static String readText(ByteReader in) {
        return in.text(WireLimits.MAX_TEXT_BYTES);
    }
}

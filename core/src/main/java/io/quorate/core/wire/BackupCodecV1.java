package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.map;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.FIXED64;
import static io.quorate.core.wire.Codecs.FLAG;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.NON_ZERO_OFFSET;
import static io.quorate.core.wire.Codecs.PARTITION;
import static io.quorate.core.wire.Codecs.POSITION;
import static io.quorate.core.wire.Codecs.TEXT;
import static io.quorate.core.wire.Codecs.UUID128;
import static io.quorate.core.wire.Codecs.ZIGZAG;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.Restore.Stage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.backup.RestorePoint.Location;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.BackupMessage.CommitPositions;
import io.quorate.core.message.BackupMessage.RestoreProgress;
import io.quorate.core.message.BackupMessage.RestoreRequest;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.message.BackupMessage.Stopped;
import io.quorate.core.message.BackupMessage.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The layouts of the backup catalog, the controllers' backup state, and backup messages. */
public final class BackupCodecV1 {
    /** The maximum number of files or restore points in a list, and of ranges in an incremental backup. */
    private static final int MAX_ITEMS = 1 << 20;

    private static final Codec<EntryRange> RANGE = record(f -> new EntryRange(
            f.field(PARTITION, EntryRange::partition),
            f.field(POSITION, EntryRange::after),
            f.field(POSITION, EntryRange::last)));

    public static final Codec<List<EntryRange>> RANGES = list(MAX_ITEMS, RANGE);

    /** Kind 2 is a full backup with a clock offset. */
    private static final Codec<BackupFile> FILE = record(file -> {
        String name = file.field(TEXT, BackupFile::name);
        long bytes = file.field(LONG, BackupFile::bytes);
        Codec<BackupFile> rest = union(
                "backup file kind",
                variant(0, Increment.class, f -> new Increment(name, bytes, f.field(RANGES, Increment::ranges))),
                variant(1, FullBackup.class, f -> fullBackup(name, bytes, f))
                        .when(copy -> copy.clockOffset().isNone()),
                variant(
                        2,
                        FullBackup.class,
                        f -> fullBackup(name, bytes, f).with(f.field(NON_ZERO_OFFSET, FullBackup::clockOffset))));
        return file.field(rest, whole -> whole);
    });

    private static final Codec<BackupPlan> PLAN = record(f -> new BackupPlan(
            f.field(TEXT, BackupPlan::target),
            f.field(LONG, BackupPlan::everyMillis),
            f.field(LONG, BackupPlan::bytesPerSecond),
            f.field(ZIGZAG, BackupPlan::startedMillis)));

    private static final Codec<Location> LOCATION =
            record(f -> new Location(f.field(TEXT, Location::page), f.field(INT, Location::number)));

    private static final Codec<Stage> STAGE = enumeration(
            "restore stage", 0, List.of(Stage.CHECKING, Stage.FENCING, Stage.INSTALLING, Stage.DONE, Stage.REFUSED));

    private static final Codec<Restore> RESTORE = record(f -> new Restore(
            f.field(TEXT, Restore::target),
            f.field(LOCATION, Restore::restorePoint),
            f.field(POSITION, Restore::position),
            f.field(STAGE, Restore::stage),
            f.field(TEXT, Restore::rejection)));

    public static final Codec<BackupState> STATE = record(f -> new BackupState(
            f.field(LONG, BackupState::version),
            f.field(optional(PLAN), BackupState::plan),
            f.field(optional(RESTORE), BackupState::restore),
            f.field(list(BackupState.MAX_TOKENS, FIXED64), BackupState::tokens)));

    private static final Codec<List<Integer>> PARTITIONS = list(Limits.MAX_PARTITIONS, PARTITION);
    private static final Codec<Map<Integer, LogPosition>> POSITIONS =
            map(Limits.MAX_PARTITIONS, PARTITION, POSITION, TreeMap::new);

    static final Codec<BackupMessage> MESSAGE = union(
            "backup message kind",
            variant(7, Round.class, BackupCodecV1::round),
            variant(
                    2,
                    CommitPositions.class,
                    f -> new CommitPositions(
                            f.field(FIXED64, CommitPositions::token),
                            f.field(FIXED64, CommitPositions::requestedNanos),
                            f.field(POSITIONS, CommitPositions::positions))),
            variant(
                    3,
                    Stored.class,
                    f -> new Stored(
                            f.field(FIXED64, Stored::token),
                            f.field(list(MAX_ITEMS, FILE), Stored::files),
                            f.field(LONG, Stored::spooledBytes),
                            f.field(FLAG, Stored::catchingUp),
                            f.field(TEXT, Stored::problem))),
            variant(4, Stopped.class, _ -> new Stopped()),
            variant(
                    5,
                    RestoreRequest.class,
                    f -> new RestoreRequest(
                            f.field(RESTORE, RestoreRequest::restore),
                            f.field(PARTITIONS, RestoreRequest::partitions))),
            variant(
                    6,
                    RestoreProgress.class,
                    f -> new RestoreProgress(
                            f.field(RESTORE, RestoreProgress::restore),
                            f.field(UUID128, RestoreProgress::disk),
                            f.field(PARTITIONS, RestoreProgress::done),
                            f.field(TEXT, RestoreProgress::problem))));

    private BackupCodecV1() {}

    /** Describes a catalog page. Its restore points end with their partitioner from version 2, and their Redis settings from 4. */
    public static Codec<CatalogPage> page(boolean hasPartitioner, boolean hasRedis) {
        Codec<RestorePoint> point = record(f -> new RestorePoint(
                f.field(ZIGZAG, RestorePoint::startedMillis),
                f.field(ZIGZAG, RestorePoint::endedMillis),
                f.field(list(Limits.MAX_PARTITIONS, POSITION), RestorePoint::positions),
                f.fieldIf(hasPartitioner, Codecs.PARTITIONER, RestorePoint::partitioner, Partitioner.SHA256),
                f.fieldIf(hasRedis, optional(Codecs.REDIS_CONFIG), RestorePoint::redis, Optional.empty())));
        return record(f -> new CatalogPage(
                f.field(list(MAX_ITEMS, FILE), CatalogPage::files),
                f.field(list(MAX_ITEMS, point), CatalogPage::restorePoints)));
    }

    private static FullBackup fullBackup(String name, long bytes, Codec.Fields<FullBackup> f) {
        return new FullBackup(
                name,
                bytes,
                f.field(INT, FullBackup::partCount),
                f.field(PARTITION, FullBackup::partition),
                f.field(POSITION, FullBackup::position),
                f.field(ZIGZAG, FullBackup::logTimeMillis),
                ClockOffset.NONE,
                f.field(ZIGZAG, FullBackup::takenMillis));
    }

    private static Round round(Codec.Fields<Round> f) {
        return new Round(
                f.field(PLAN, Round::plan),
                f.field(FIXED64, Round::token),
                f.field(TransactionCodecV1.ROUND, Round::id),
                f.field(POSITIONS, Round::covered),
                f.field(PARTITIONS, Round::toCopy),
                f.field(list(MAX_ITEMS, TEXT), Round::catalogued),
                f.field(FLAG, Round::labelled));
    }
}

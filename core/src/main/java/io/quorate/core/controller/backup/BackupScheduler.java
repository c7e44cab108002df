package io.quorate.core.controller.backup;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.message.BackupMessage.CommitPositions;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.message.BackupMessage.Stored;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives a running backup from the active controller: creates restore points, catalogues the files that workers have
 * uploaded, and requests a full backup of a partition when the last one is old or the incremental backups have a gap.
 * Not thread-safe.
 */
public final class BackupScheduler {
    public static final long ROUND_MILLIS = 1_000;

    /** Entries that have not reached an available target after this long are considered lost. */
    static final long GAP_MILLIS = 6_000;

    /** How many restore points are checked for having become restorable. */
    private static final int TRACKED_POINTS = 16;

    private static final int MAX_WRITTEN_FILES = 1_024;

    /** More rounds than this without a restore point are reported. An election takes fewer. */
    private static final int MAX_MISSED_ROUNDS = 5;

    private static final int MAX_NAMED_PARTITIONS = 8;

    private static final class Partition {
        /** Whether a leader has reported the end of its log since the current round began. */
        boolean hasReplied = true;

        /** Whether it has left a round without a reply since the last restore point. */
        boolean hasMissedRound;

        /** Whether only a full backup can make it restorable again. */
        boolean hasLostEntries;

        /** The last commit position that a leader reported. */
        LogPosition end = LogPosition.START;
        /** The next position that the backup files should cover, and since when. */
        LogPosition awaited = LogPosition.START;

        long awaitedNanos;
        /** The last position that the files cover. */
        LogPosition covered = LogPosition.START;

        OptionalLong fullBackupMillis = OptionalLong.empty();
    }

    private record Report(Stored stored, long receivedNanos) {}

    private final BackupPlan plan;
    private final long token;
    private final List<Partition> partitions;
    private final RestorePointBuffer restorePoints;
    private final List<RestorePoint> tracked = new ArrayList<>();
    private final Map<String, Report> reports = new TreeMap<>();
    private final Set<String> catalogued = new TreeSet<>();
    private Coverage coverage = new Coverage();
    private int incompleteRounds;
    private boolean labelled;
    private boolean writable;
    private Optional<RestorePoint> newest = Optional.empty();

    /** @param token a random ID that matches replies to this scheduler */
    public BackupScheduler(BackupPlan plan, long token, int partitions, Partitioner partitioner) {
        this.plan = plan;
        this.token = token;
        this.partitions = Stream.generate(Partition::new).limit(partitions).toList();
        this.restorePoints = new RestorePointBuffer(partitions, partitioner);
    }

    /** Adopts the existing catalog. Restore points are already being collected while it is opened. */
    public void opened(Coverage found, Optional<RestorePoint> restorable) {
        labelled = true;
        coverage = found;
        newest = restorable;
        for (int number = 0; number < partitions.size(); number++) {
            partitions.get(number).fullBackupMillis = found.newestFullBackup(number).stream()
                    .mapToLong(FullBackup::takenMillis)
                    .filter(taken -> taken >= plan.startedMillis())
                    .findAny();
        }
    }

    /** The next round, by worker. */
    public Map<String, Round> nextRound(ClusterMap map, RoundId id, Now now) {
        incompleteRounds++;
        for (Partition partition : partitions) {
            partition.hasMissedRound |= !partition.hasReplied;
            partition.hasReplied = false;
        }
        reports.values().removeIf(report -> now.hasElapsed(report.receivedNanos(), GAP_MILLIS));
        boolean blocked = !writable
                || stored().anyMatch(each -> each.catchingUp() && each.problem().isEmpty());
        Map<String, Round> rounds = new TreeMap<>();
        map.workers()
                .keySet()
                .forEach(worker -> rounds.put(
                        worker,
                        new Round(plan, token, id, new TreeMap<>(), new ArrayList<>(), catalogued(worker), labelled)));
        for (PartitionRoute route : map.routes().values()) {
            Partition partition = partitions.get(route.partition());
            Optional<Round> leader =
                    route.leader().map(Member::worker).filter(this::canStore).map(rounds::get);
            trackCoverage(route.partition(), blocked || leader.isEmpty(), now);
            if (writable && needsFullBackup(partition, now)) {
                leader.ifPresent(round -> round.toCopy().add(route.partition()));
            }
            for (Member member : route.configuration().members()) {
                Optional.ofNullable(rounds.get(member.worker()))
                        .ifPresent(round -> round.covered().put(route.partition(), partition.covered));
            }
        }
        catalogued.clear();
        rounds.values().forEach(round -> catalogued.addAll(round.catalogued()));
        return rounds;
    }

    private List<String> catalogued(String worker) {
        return Optional.ofNullable(reports.get(worker)).stream()
                .flatMap(report -> report.stored().files().stream())
                .map(BackupFile::name)
                .filter(catalogued::contains)
                .toList();
    }

    private boolean canStore(String worker) {
        Report report = reports.get(worker);
        return report != null && report.stored().problem().isEmpty();
    }

    private void trackCoverage(int number, boolean blocked, Now now) {
        Partition partition = partitions.get(number);
        boolean reached = coverage.chainTo(number, partition.awaited).isPresent();
        if (reached) {
            partition.covered = partition.awaited;
        }
        if (reached || blocked || partition.awaited.equals(LogPosition.START)) {
            partition.awaited = partition.end;
            partition.awaitedNanos = now.monotonicNanos();
        }
        partition.hasLostEntries =
                partition.fullBackupMillis.isPresent() && now.hasElapsed(partition.awaitedNanos, GAP_MILLIS);
    }

    private boolean needsFullBackup(Partition partition, Now now) {
        return partition.fullBackupMillis.isEmpty()
                || Math.abs(now.wallMillis() - partition.fullBackupMillis.getAsLong()) >= plan.everyMillis()
                || now.hasElapsed(partition.awaitedNanos, GAP_MILLIS);
    }

    /** @param redis the settings that are in force now */
    public void received(CommitPositions reply, RedisConfig redis, Now now) {
        reply.positions().forEach((partition, end) -> {
            if (reply.token() == token && partition < partitions.size()) {
                partitions.get(partition).end = end;
                partitions.get(partition).hasReplied = true;
                if (restorePoints.received(partition, reply.requestedNanos(), end, redis, now)) {
                    incompleteRounds = 0;
                    partitions.forEach(each -> each.hasMissedRound = false);
                }
            }
        });
    }

    public void received(String worker, Stored stored, Now now) {
        if (stored.token() == token) {
            reports.put(worker, new Report(stored, now.monotonicNanos()));
        }
    }

    /** Returns the next catalog page. Call {@link #written} or {@link #notWritten} before calling this again. */
    public CatalogPage unwritten() {
        List<BackupFile> files = stored().flatMap(each -> each.files().stream())
                .filter(file -> !catalogued.contains(file.name()))
                .limit(MAX_WRITTEN_FILES)
                .toList();
        return files.isEmpty() && !restorePoints.areDue()
                ? CatalogPage.EMPTY
                : new CatalogPage(files, restorePoints.unwritten());
    }

    public void written(CatalogPage added, Now now) {
        writable = true;
        for (BackupFile file : added.files()) {
            catalogued.add(file.name());
            coverage.add(file);
            if (file instanceof FullBackup backup && backup.partition() < partitions.size()) {
                Partition partition = partitions.get(backup.partition());
                partition.fullBackupMillis = OptionalLong.of(now.wallMillis());
                partition.awaited = backup.position();
                partition.awaitedNanos = now.monotonicNanos();
            }
        }
        restorePoints.written(added.restorePoints());
        tracked.addAll(added.restorePoints());
        tracked.reversed().stream().filter(coverage::reaches).findFirst().ifPresent(this::reached);
        // The oldest points stay, because uploads that are far behind reach them first.
        while (tracked.size() > TRACKED_POINTS) {
            tracked.remove(TRACKED_POINTS / 2);
        }
    }

    /** Stops relying on files that the newest restorable point does not need, because they may be pruned. */
    private void reached(RestorePoint point) {
        newest = Optional.of(point);
        tracked.subList(0, tracked.indexOf(point) + 1).clear();
        for (int number = 0; number < partitions.size(); number++) {
            coverage.chainTo(number, point.positions().get(number))
                    .ifPresent(chain -> coverage.discardBefore(chain.base()));
        }
    }

    public void notWritten() {
        writable = false;
    }

    /** Returns the newest restorable point in the catalog. */
    public Optional<RestorePoint> newest() {
        return newest;
    }

    /**
     * Returns the newest point whose state is restorable. In an idle cluster it may be later than {@link #newest}, with
     * the same positions but not yet written, unless the target is failing or a flush is pending.
     */
    public Optional<RestorePoint> current() {
        return newest.filter(_ -> writable)
                .flatMap(restorePoints::lastRepeating)
                .or(() -> newest);
    }

    /** Makes all buffered restore points due; returns whether more than the last round's are unwritten. */
    public boolean flush() {
        return restorePoints.flush() > 1 && writable;
    }

    public int fullBackupsDue(Now now) {
        return (int) partitions.stream()
                .filter(partition -> needsFullBackup(partition, now))
                .count();
    }

    public long spooledBytes() {
        return stored().mapToLong(Stored::spooledBytes).sum();
    }

    /** Returns one line for each problem that blocks uploads or restore points. */
    public List<String> problems(ClusterMap map) {
        List<String> workerProblems = reports.entrySet().stream()
                .filter(each -> !canStore(each.getKey()))
                .map(each -> "worker " + each.getKey() + ": "
                        + each.getValue().stored().problem())
                .toList();
        if (!workerProblems.isEmpty()) {
            return workerProblems;
        }
        Map<String, List<Integer>> byCause = new LinkedHashMap<>();
        for (int number = 0; number < partitions.size(); number++) {
            Optional<String> cause = causeOfGap(number, map);
            if (cause.isPresent()) {
                byCause.computeIfAbsent(cause.get(), _ -> new ArrayList<>()).add(number);
            }
        }
        return byCause.entrySet().stream()
                .map(each -> names(each.getValue()) + ": " + each.getKey())
                .toList();
    }

    /** A restore point needs replies from all leaders to the same round, and all entries up to them. */
    private Optional<String> causeOfGap(int number, ClusterMap map) {
        Partition partition = partitions.get(number);
        if (incompleteRounds <= MAX_MISSED_ROUNDS || !partition.hasMissedRound) {
            return partition.hasLostEntries
                    ? Optional.of("some changes have not reached the target, after a failover or a burst of writes;"
                            + " restore points resume once a full backup is complete")
                    : Optional.empty();
        }
        Optional<String> leader = Optional.ofNullable(map.routes().get(number))
                .flatMap(PartitionRoute::leader)
                .map(Member::worker);
        String cause;
        if (leader.isEmpty()) {
            cause = "there is no leader";
        } else if (!reports.containsKey(leader.get())) {
            cause = "the leader, " + leader.get() + ", does not respond to the controller";
        } else {
            cause = "the leader does not reach a quorum in time";
        }
        return Optional.of("no restore point can be taken, because " + cause + "; see 'quorate status'");
    }

    private static String names(List<Integer> numbers) {
        int named = Math.min(MAX_NAMED_PARTITIONS, numbers.size());
        return (named == 1 ? "partition " : "partitions ")
                + numbers.stream().limit(named).map(String::valueOf).collect(Collectors.joining(", "))
                + (named < numbers.size() ? " and " + (numbers.size() - named) + " more" : "");
    }

    private Stream<Stored> stored() {
        return reports.values().stream().map(Report::stored);
    }
}

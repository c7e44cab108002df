package io.quorate.core.controller.backup;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullCopy;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.Mark;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.message.BackupMessage.Ends;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.message.BackupMessage.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A running backup, as the active controller sees it: it takes marks, gathers the files that workers have stored, and
 * orders a full copy where the last one is old or the increments have a gap. Not thread-safe.
 */
public final class BackupRounds {
    public static final long ROUND_MILLIS = 1_000;

    /** Entries that have not reached the target after so long, with nothing in their way, are taken for lost. */
    static final long GAP_MILLIS = 6_000;

    /** How many of the last marks are watched for becoming restorable. */
    private static final int WATCHED_MARKS = 16;

    private static final int MAX_WRITTEN_FILES = 1_024;

    /** A partition that has not answered for so many rounds is reported. An election takes fewer. */
    private static final int PATIENT_ROUNDS = 5;

    private static final int MAX_NAMED_PARTITIONS = 8;

    private static final class Partition {
        /** The rounds since a leader last reported the end of its log. */
        int unansweredRounds;

        /** The last end that a leader told. */
        LogPosition end = LogPosition.START;
        /** An earlier end that the files should reach next, and since when they should. */
        LogPosition awaited = LogPosition.START;

        long awaitedNanos;
        /** The last end that they did reach. */
        LogPosition covered = LogPosition.START;

        OptionalLong copiedMillis = OptionalLong.empty();
    }

    private record Report(Stored stored, long heardNanos) {}

    private final BackupPlan plan;
    private final long token;
    private final List<Partition> partitions;
    private final Marks marks;
    private final Deque<Mark> watched = new ArrayDeque<>();
    private final Map<String, Report> reports = new TreeMap<>();
    private final Set<String> catalogued = new TreeSet<>();
    private Coverage coverage = new Coverage();
    private boolean labelled;
    private boolean writable;
    private Optional<Mark> newest = Optional.empty();

    /** @param token drawn at random */
    public BackupRounds(BackupPlan plan, long token, int partitions) {
        this.plan = plan;
        this.token = token;
        this.partitions = Stream.generate(Partition::new).limit(partitions).toList();
        this.marks = new Marks(partitions);
    }

    /** Takes over what the catalog has, before anything is added to it. Marks are taken meanwhile. */
    public void opened(Coverage found, Optional<Mark> restorable) {
        labelled = true;
        coverage = found;
        newest = restorable;
        for (int number = 0; number < partitions.size(); number++) {
            partitions.get(number).copiedMillis = found.newestCopy(number).stream()
                    .mapToLong(FullCopy::takenMillis)
                    .filter(taken -> taken >= plan.startedMillis())
                    .findAny();
        }
    }

    /** The next round, by worker. */
    public Map<String, Round> ask(ClusterMap map, Now now) {
        partitions.forEach(partition -> partition.unansweredRounds++);
        reports.values().removeIf(report -> now.isPast(report.heardNanos(), GAP_MILLIS));
        boolean heldUp = !writable
                || stored().anyMatch(each -> each.catchingUp() && each.problem().isEmpty());
        Map<String, Round> rounds = new TreeMap<>();
        map.workers()
                .keySet()
                .forEach(worker -> rounds.put(
                        worker,
                        new Round(
                                plan,
                                token,
                                now.monotonicNanos(),
                                new TreeMap<>(),
                                new ArrayList<>(),
                                catalogued(worker),
                                labelled)));
        for (PartitionRoute route : map.routes().values()) {
            Partition partition = partitions.get(route.partition());
            Optional<Round> leader =
                    route.leader().map(Member::worker).filter(this::stores).map(rounds::get);
            follow(route.partition(), heldUp || leader.isEmpty(), now);
            if (writable && needsCopy(partition, now)) {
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

    private boolean stores(String worker) {
        Report report = reports.get(worker);
        return report != null && report.stored().problem().isEmpty();
    }

    private void follow(int number, boolean heldUp, Now now) {
        Partition partition = partitions.get(number);
        boolean reached = coverage.chainTo(number, partition.awaited).isPresent();
        if (reached) {
            partition.covered = partition.awaited;
        }
        if (reached || heldUp || partition.awaited.equals(LogPosition.START)) {
            partition.awaited = partition.end;
            partition.awaitedNanos = now.monotonicNanos();
        }
    }

    private boolean needsCopy(Partition partition, Now now) {
        return partition.copiedMillis.isEmpty()
                || Math.abs(now.wallMillis() - partition.copiedMillis.getAsLong()) >= plan.everyMillis()
                || now.isPast(partition.awaitedNanos, GAP_MILLIS);
    }

    public void heard(Ends told, Now now) {
        told.ends().forEach((partition, end) -> {
            if (told.token() == token && partition < partitions.size()) {
                partitions.get(partition).end = end;
                partitions.get(partition).unansweredRounds = 0;
                marks.heard(partition, told.askedNanos(), end, now);
            }
        });
    }

    public void heard(String worker, Stored stored, Now now) {
        if (stored.token() == token) {
            reports.put(worker, new Report(stored, now.monotonicNanos()));
        }
    }

    /** What to add to the catalog next. Say {@link #written} or {@link #notWritten} before asking again. */
    public CatalogPage unwritten() {
        List<BackupFile> files = stored().flatMap(each -> each.files().stream())
                .filter(file -> !catalogued.contains(file.name()))
                .limit(MAX_WRITTEN_FILES)
                .toList();
        return files.isEmpty() && !marks.areDue() ? CatalogPage.EMPTY : new CatalogPage(files, marks.unwritten());
    }

    public void written(CatalogPage added, Now now) {
        writable = true;
        for (BackupFile file : added.files()) {
            catalogued.add(file.name());
            coverage.add(file);
            if (file instanceof FullCopy copy && copy.partition() < partitions.size()) {
                Partition partition = partitions.get(copy.partition());
                partition.copiedMillis = OptionalLong.of(now.wallMillis());
                partition.awaited = copy.position();
                partition.awaitedNanos = now.monotonicNanos();
            }
        }
        marks.written(added.marks());
        watched.addAll(added.marks());
        while (watched.size() > WATCHED_MARKS) {
            watched.removeFirst();
        }
        watched.reversed().stream().filter(coverage::reaches).findFirst().ifPresent(this::reached);
    }

    /** What the newest restorable mark does not need may be pruned, so nothing relies on it from now on. */
    private void reached(Mark mark) {
        newest = Optional.of(mark);
        for (int number = 0; number < partitions.size(); number++) {
            coverage.chainTo(number, mark.ends().get(number)).ifPresent(chain -> coverage.forgetBefore(chain.copy()));
        }
    }

    public void notWritten() {
        writable = false;
    }

    /** The last mark that can be restored. */
    public Optional<Mark> newest() {
        return newest;
    }

    /**
     * The last mark whose state can be restored. In an idle cluster it may be later than {@link #newest}, since it has
     * the same ends and only waits for its batch. That does not count while the target fails or a flush is pending.
     */
    public Optional<Mark> current() {
        return newest.filter(_ -> writable).flatMap(marks::lastRepeating).or(() -> newest);
    }

    /** Ends the wait of an idle cluster's marks; returns whether the catalog lacks more than the last round's. */
    public boolean flush() {
        return marks.flush() > 1 && writable;
    }

    /** How many partitions wait for a full copy. */
    public int copiesDue(Now now) {
        return (int) partitions.stream()
                .filter(partition -> needsCopy(partition, now))
                .count();
    }

    public long spooledBytes() {
        return stored().mapToLong(Stored::spooledBytes).sum();
    }

    /** What keeps workers from storing or marks from being taken, a line each. */
    public List<String> problems() {
        List<String> ofWorkers = reports.entrySet().stream()
                .filter(each -> !stores(each.getKey()))
                .map(each -> "worker " + each.getKey() + ": "
                        + each.getValue().stored().problem())
                .toList();
        return ofWorkers.isEmpty() ? silentPartitions().stream().toList() : ofWorkers;
    }

    /** A restore point needs an answer from the leader of every partition. */
    private Optional<String> silentPartitions() {
        List<String> silent = IntStream.range(0, partitions.size())
                .filter(number -> partitions.get(number).unansweredRounds > PATIENT_ROUNDS)
                .mapToObj(String::valueOf)
                .toList();
        int named = Math.min(MAX_NAMED_PARTITIONS, silent.size());
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of((named == 1 ? "partition " : "partitions ") + String.join(", ", silent.subList(0, named))
                        + (named < silent.size() ? " and " + (silent.size() - named) + " more" : "")
                        + ": no restore point can be taken until every partition has a leader with a quorum;"
                        + " 'quorate status' shows the cause and what to do");
    }

    private Stream<Stored> stored() {
        return reports.values().stream().map(Report::stored);
    }
}

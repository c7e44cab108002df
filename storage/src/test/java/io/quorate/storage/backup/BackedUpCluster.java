package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.backup.BackupScheduler;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Partitions with random writes on one worker, backed up by the production rounds, spool and catalog in virtual time. */
final class BackedUpCluster {
    static final int PARTITIONS = 2;
    static final long EVERY_SECONDS = 100;
    private static final Member WORKER = new Member("w1", new UUID(0, 1));

    final MemoryStorage storage = new MemoryStorage();
    final Archive archive = new Archive("the target", storage, new BackupFormatV1(Optional.empty()));

    /** The expected result of a restore, by the positions of its restore point. */
    final Map<List<LogPosition>, List<KeyedRecord>> states = new HashMap<>();

    long wallMillis = System.currentTimeMillis();
    BackupScheduler rounds;
    Spool spool;
    int copies;

    /** The settings of the restore points; empty for a cluster of release 0.5.0. */
    Optional<RedisConfig> redis = Optional.of(RedisConfig.NONE);

    RedisConfig labelled = RedisConfig.NONE;

    private final Path directory;
    private final long spoolBytes;
    private final Random random;
    private final BackupPlan plan = new BackupPlan("the target", EVERY_SECONDS * 1_000, 1, 0);
    private final List<SortedMap<Bytes, Record>> keys = List.of(new TreeMap<>(), new TreeMap<>());
    private final List<LogPosition> positions = new ArrayList<>(Collections.nCopies(PARTITIONS, LogPosition.START));
    private final Map<String, BackupFile> stored = new TreeMap<>();
    private @Nullable CatalogWriter writer;
    private String problem = "";
    private long token;
    private long term = 1;
    private long nanos;

    BackedUpCluster(Path directory, long seed, long spoolBytes) {
        this.directory = directory;
        this.spoolBytes = spoolBytes;
        this.random = new Random(seed);
        this.rounds = new BackupScheduler(plan, token, PARTITIONS, Partitioner.SHA256);
        this.spool = new Spool(directory, BackupSecrets.NONE, spoolBytes, 0);
        archive.claim(label());
    }

    Archive.Label label() {
        return new Archive.Label(new UUID(7, 7), token, AccessRules.NONE, labelled);
    }

    void failover() {
        rounds = new BackupScheduler(plan, ++token, PARTITIONS, Partitioner.SHA256);
        writer = null;
    }

    /** Loses the buffers in memory but retains the spooled files. */
    void restartWorker() {
        spool = new Spool(directory, BackupSecrets.NONE, spoolBytes, 0);
        stored.clear();
        term++;
    }

    BackedUpCluster run(long seconds) {
        return run(seconds, 8);
    }

    BackedUpCluster idle(long seconds) {
        return run(seconds, 0);
    }

    private BackedUpCluster run(long seconds, int writesPerSecond) {
        for (int second = 0; second < seconds; second++) {
            IntStream.range(0, writesPerSecond).forEach(_ -> write());
            wallMillis += 1_000;
            nanos += 1_000 * Now.NANOS_PER_MILLI;
            round(new Now(nanos, wallMillis));
        }
        return this;
    }

    void write() {
        Bytes key = Bytes.utf8("k" + random.nextInt(30));
        int partition = new Partitioning(PARTITIONS).of(key);
        LogPosition last = positions.get(partition);
        Record record = Record.of(
                Value.json("v" + random.nextInt()), new Revision(term, last.index() + 1), wallMillis, Record.NEVER);
        int dice = random.nextInt(400);
        KeyRanges range = new KeyRanges(List.of(key, Bytes.utf8(key + "~")));
        Change change = switch (dice) {
            case 0 -> new Change.Clear();
            case 1, 2, 3, 4 -> new Change.Clear(range);
            case 5 -> new Change.Clear(range.complement());
            default -> dice < 100 ? new Change.Delete(key) : new Change.Put(key, record);
        };
        keys.get(partition)
                .keySet()
                .removeIf(each ->
                        change instanceof Change.Clear(KeyRanges cleared) ? cleared.contains(each) : each.equals(key));
        if (change instanceof Change.Put) {
            keys.get(partition).put(key, record);
        }
        Entry entry = new Entry(term, last.index() + 1, last.term(), wallMillis, 0, List.of(change));
        positions.set(partition, entry.position());
        spool.add(partition, entry);
    }

    private void round(Now now) {
        Round round = Objects.requireNonNull(rounds.nextRound(map(), new RoundId(1, now.monotonicNanos()), now)
                .get(WORKER.worker()));
        round.catalogued().forEach(stored::remove);
        round.catalogued().forEach(spool::remove);
        rounds.received(
                WORKER.worker(),
                new BackupMessage.Stored(
                        token,
                        List.copyOf(stored.values()),
                        spool.bytes(),
                        spool.names().size() > 5,
                        problem),
                now);
        rounds.received(
                new BackupMessage.CommitPositions(token, nanos, Map.of(0, positions.get(0), 1, positions.get(1))),
                redis.orElse(RedisConfig.NONE),
                now);
        states.put(
                List.copyOf(positions),
                IntStream.range(0, PARTITIONS).boxed().flatMap(this::records).toList());
        problem = attempt(spool::flush) + attempt(() -> upload(round));
        if (!attempt(() -> catalog(now)).isEmpty()) {
            rounds.notWritten();
        }
    }

    private static String attempt(Runnable work) {
        try {
            work.run();
            return "";
        } catch (BackupException e) {
            return BackupException.describe(e);
        }
    }

    private void upload(Round round) {
        spool.names().stream()
                .filter(name -> !stored.containsKey(name))
                .forEach(name -> spool.upload(name, archive).ifPresent(file -> stored.put(name, file)));
        for (int partition : round.toCopy()) {
            if (stored.values().stream()
                    .noneMatch(file -> file instanceof BackupFile.FullBackup copy && copy.partition() == partition)) {
                var pairs = records(partition)
                        .map(each -> new KeyRecordsV1.KeyRecord(Space.KEYS, each.key(), each.record()));
                BackupFile copy = archive.writeFullBackup(
                        partition,
                        positions.get(partition),
                        wallMillis,
                        new ChunkedSnapshotSource(pairs.iterator(), 0, () -> {}),
                        _ -> {});
                stored.put(copy.name(), copy);
                copies++;
            }
        }
    }

    private void catalog(Now now) {
        if (writer == null) {
            writer = new CatalogWriter(archive, label());
            rounds.opened(writer.coverage, writer.restorable());
        }
        CatalogPage more = rounds.unwritten();
        writer.add(redis.isPresent() ? more : withoutSettings(more), label());
        rounds.written(more, now);
    }

    private static CatalogPage withoutSettings(CatalogPage page) {
        return new CatalogPage(
                page.files(),
                page.restorePoints().stream()
                        .map(point -> new RestorePoint(
                                point.startedMillis(),
                                point.endedMillis(),
                                point.positions(),
                                Partitioner.SHA256,
                                Optional.empty()))
                        .toList());
    }

    private Stream<KeyedRecord> records(int partition) {
        return keys.get(partition).entrySet().stream().map(each -> new KeyedRecord(each.getKey(), each.getValue()));
    }

    ClusterMap map() {
        IntFunction<PartitionRoute> route = partition -> new PartitionRoute(
                partition, term, Optional.of(WORKER), term, new Configuration(List.of(WORKER), 1), List.of());
        return new ClusterMap(
                1,
                Optional.empty(),
                PARTITIONS,
                1,
                1,
                Map.of(0, route.apply(0), 1, route.apply(1)),
                Map.of(WORKER.worker(), new WorkerAddress("", "")));
    }

    /** A target that can be unavailable, or complete a write but report a failure. */
    static final class MemoryStorage implements Storage {
        final NavigableMap<String, Bytes> files = new ConcurrentSkipListMap<>();
        boolean away;
        boolean losesAnswers;
        int puts;

        private NavigableMap<String, Bytes> unless(boolean fails) {
            if (fails) {
                throw new BackupException("the target is unreachable");
            }
            return files;
        }

        @Override
        public void put(String name, Bytes content) {
            unless(away).put(name, content);
            puts++;
            unless(losesAnswers);
        }

        @Override
        public Optional<Bytes> get(String name) {
            return Optional.ofNullable(unless(away).get(name));
        }

        @Override
        public List<String> list(String directory) {
            return List.copyOf(
                    unless(away).subMap(directory + "/", directory + "0").keySet());
        }

        @Override
        public void delete(String name) {
            unless(away).remove(name);
        }
    }
}

package io.quorate.node.wiring.worker;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.log.Entry;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.pacing.BackgroundJob;
import io.quorate.core.port.CorruptionException;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Spool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Uploads a worker's part of a backup. Three independent tasks spool incremental backups, upload the spool, and take
 * full backups. Each works on the controller's latest round and retries with the next one. Thread-safe.
 */
final class BackupUploader {
    /** Limits on uploaded files that are not in the catalog yet, and on the ranges in one report. */
    private static final int MAX_UNCATALOGUED = 512;

    private static final int MAX_REPORTED_RANGES = 1 << 16;

    /** More pending incremental files than this are reported as a backlog. */
    private static final int BACKLOG_THRESHOLD = 3;

    /** Sequential uploads would never catch up if the target has a latency of a second. */
    private static final int CONCURRENT_UPLOADS = 4;

    /** The delay before a failed full backup is retried. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A target verified to be the one that the controller with this token uses. */
    private record VerifiedTarget(long token, Archive archive) {}

    private final BackupSecrets secrets;
    private final StoreExecutor store;
    private final Spool spool;
    private final BackgroundTask spooling;
    private final BackgroundTask uploading;
    private final BackgroundTask fullBackups;
    private final Map<String, BackupFile> stored = new ConcurrentSkipListMap<>();
    private final Set<String> catalogued = ConcurrentHashMap.newKeySet();
    private volatile Optional<Round> round = Optional.empty();
    private volatile Optional<VerifiedTarget> verified = Optional.empty();
    private long throttleNanos;

    BackupUploader(String worker, Path directory, WorkerOptions options, StoreExecutor store) {
        this.secrets = options.common().backupSecrets();
        this.store = store;
        this.spool = new Spool(
                directory,
                secrets,
                options.config().backupSpoolBytes(),
                2 * options.config().diskReserveBytes());
        this.uploading = new BackgroundTask(worker, "backup", this::upload);
        this.spooling = new BackgroundTask(worker, "spool", this::flushSpool);
        this.fullBackups = new BackgroundTask(worker, "full backup", this::takeFullBackups);
    }

    void add(int partition, Entry entry) {
        if (spool.add(partition, entry)) {
            spooling.wake();
        }
    }

    /** Accepts a new round and returns the files uploaded so far. */
    synchronized BackupMessage.Stored handleRound(Round next) {
        if (!isCurrent(next.plan())) {
            stored.clear();
        }
        round = Optional.of(next);
        catalogued.addAll(next.catalogued());
        next.catalogued().forEach(stored::remove);
        boolean backlog = notUploaded().skip(BACKLOG_THRESHOLD).findAny().isPresent();
        String problem = uploading
                .problem()
                .or(fullBackups::problem)
                .or(spooling::problem)
                .orElse("");
        return new BackupMessage.Stored(next.token(), reported(), spool.bytes(), backlog, problem);
    }

    private List<BackupFile> reported() {
        List<BackupFile> files = new ArrayList<>();
        Iterator<BackupFile> each = stored.values().iterator();
        for (int ranges = 0; ranges < MAX_REPORTED_RANGES && each.hasNext(); ) {
            files.add(each.next());
            ranges += files.getLast() instanceof Increment increment
                    ? increment.ranges().size()
                    : 0;
        }
        return files;
    }

    /** Closes the current incremental file and schedules its upload. */
    void flush() {
        spooling.wake();
    }

    synchronized void stop() {
        round = Optional.empty();
        stored.clear();
        spooling.wake();
    }

    private boolean isCurrent(BackupPlan plan) {
        return round.filter(last -> last.plan().equals(plan)).isPresent();
    }

    /** Ignores a file for an earlier plan: it may be in another target, and must not enter this target's catalog. */
    private synchronized void stored(BackupPlan plan, BackupFile file) {
        if (isCurrent(plan)) {
            stored.put(file.name(), file);
        }
    }

    private void flushSpool() {
        try {
            round.ifPresentOrElse(_ -> spool.flush(), spool::clear);
        } finally {
            uploading.wake();
        }
    }

    private Stream<String> notUploaded() {
        return spool.names().stream().filter(name -> !stored.containsKey(name) && !catalogued.contains(name));
    }

    private void upload() {
        for (String name : List.copyOf(catalogued)) {
            spool.remove(name);
            catalogued.remove(name);
        }
        round.filter(Round::labelled).ifPresent(last -> {
            upload(last.plan(), verifyTarget(last));
            if (fullBackups.problem().isEmpty() || fullBackups.lastFailureOlderThan(RETRY_NANOS)) {
                fullBackups.wake();
            }
        });
    }

    /** Uploads only the files that are pending now, so that spool cleanup still runs under sustained load. */
    private void upload(BackupPlan plan, Archive target) {
        List<String> waiting = notUploaded()
                .limit(Math.max(0, MAX_UNCATALOGUED - stored.size()))
                .toList();
        waiting.stream()
                .takeWhile(_ -> isCurrent(plan))
                .gather(Gatherers.mapConcurrent(CONCURRENT_UPLOADS, name -> spool.upload(name, target)))
                .flatMap(Optional::stream)
                .forEach(increment -> stored(plan, increment));
    }

    private Archive verifyTarget(Round last) {
        return verifiedFor(last).orElseGet(() -> {
            Archive target = Archive.at(last.plan().target(), secrets);
            target.checkToken(last.token());
            verified = Optional.of(new VerifiedTarget(last.token(), target));
            return target;
        });
    }

    private Optional<Archive> verifiedFor(Round last) {
        return verified.filter(known -> known.token() == last.token()).map(VerifiedTarget::archive);
    }

    private void takeFullBackups() {
        throttleNanos = System.nanoTime();
        round.ifPresent(last -> verifiedFor(last)
                .ifPresent(target -> last.toCopy().stream()
                        .filter(this::needsFullBackup)
                        .forEach(partition -> takeFullBackup(last.plan(), partition, target))));
    }

    private synchronized boolean needsFullBackup(int partition) {
        return round.filter(last -> last.toCopy().contains(partition)).isPresent()
                && stored.size() < MAX_UNCATALOGUED
                && stored.values().stream()
                        .noneMatch(file -> file instanceof FullBackup copy && copy.partition() == partition);
    }

    private void takeFullBackup(BackupPlan plan, int partition, Archive target) {
        try {
            store.snapshots
                    .read(
                            partition,
                            snapshot -> target.writeFullBackup(
                                            partition,
                                            snapshot.request().position(),
                                            snapshot.request().logTimeMillis(),
                                            snapshot.source(),
                                            bytes -> throttle(plan, bytes))
                                    .with(snapshot.request().clockOffset()))
                    .ifPresent(copy -> stored(plan, copy));
        } catch (CorruptionException corruption) {
            store.corrupted(corruption);
        }
    }

    /** Enforces the paced rate, with a burst of at most 100 ms. */
    private void throttle(BackupPlan plan, int bytes) {
        long second = TimeUnit.SECONDS.toNanos(1);
        long rate = BackgroundJob.BACKUP.bytesPerSecond(store.pressure(), plan.bytesPerSecond());
        throttleNanos = Math.max(throttleNanos, System.nanoTime() - second / 10) + bytes * second / rate;
        do {
            LockSupport.parkNanos(Math.min(second, throttleNanos - System.nanoTime()));
            if (!isCurrent(plan)) {
                throw new CancellationException();
            }
        } while (throttleNanos > System.nanoTime());
    }

    /** Spools the buffered entries, which are uploaded after the next startup. */
    void close() throws InterruptedException {
        round.ifPresent(_ -> spooling.wake());
        spooling.close();
        round = Optional.empty();
        fullBackups.close();
        uploading.close();
    }
}

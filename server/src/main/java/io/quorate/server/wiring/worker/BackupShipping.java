package io.quorate.server.wiring.worker;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullCopy;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.log.Entry;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.BackupMessage.Round;
import io.quorate.core.port.DamagedException;
import io.quorate.server.backup.Archive;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.backup.Spool;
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
 * Brings a worker's share of a backup to the target. Three chores run side by side, so that none waits for another:
 * increments go to the spool, the spool goes to the target, and full copies are made. Each does what the last round
 * asks for, and tries again with the next one. Thread-safe.
 */
final class BackupShipping {
    /** The most files that wait for the catalog, and the most ranges of them in one report. */
    private static final int MAX_UNCATALOGUED = 512;

    private static final int MAX_REPORTED_RANGES = 1 << 16;

    /** More increments than these, waiting for the target, are a backlog. */
    private static final int USUAL_INCREMENTS = 3;

    /** One at a time, increments would never catch up with a target that takes a second to answer. */
    private static final int SHIPPED_AT_ONCE = 4;

    /** After a full copy has failed, its problem stands for so long before the next attempt. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A target that was proved to be that of the controller with this token. */
    private record Proved(long token, Archive archive) {}

    private final BackupSecrets secrets;
    private final StoreDesk store;
    private final Spool spool;
    private final Chore spooling;
    private final Chore shipping;
    private final Chore copying;
    private final Map<String, BackupFile> stored = new ConcurrentSkipListMap<>();
    private final Set<String> catalogued = ConcurrentHashMap.newKeySet();
    private volatile Optional<Round> round = Optional.empty();
    private volatile Optional<Proved> proved = Optional.empty();
    private long paceNanos;

    BackupShipping(String worker, Path folder, WorkerOptions options, StoreDesk store) {
        this.secrets = options.backupSecrets();
        this.store = store;
        this.spool = new Spool(folder, secrets, options.spoolBytes(), 2 * options.diskReserveBytes());
        this.shipping = new Chore(worker, "backup", this::ship);
        this.spooling = new Chore(worker, "spool", this::cut);
        this.copying = new Chore(worker, "full copy", this::copy);
    }

    void add(int partition, Entry entry) {
        if (spool.add(partition, entry)) {
            spooling.wake();
        }
    }

    /** Takes a round, and answers it with what is stored so far. */
    synchronized BackupMessage.Stored take(Round next) {
        if (!isWanted(next.plan())) {
            stored.clear();
        }
        round = Optional.of(next);
        catalogued.addAll(next.catalogued());
        next.catalogued().forEach(stored::remove);
        boolean backlog = unshipped().skip(USUAL_INCREMENTS).findAny().isPresent();
        String problem =
                shipping.problem().or(copying::problem).or(spooling::problem).orElse("");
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

    /** Ends the increment that is being gathered, and sends it on its way. */
    void flush() {
        spooling.wake();
    }

    synchronized void stop() {
        round = Optional.empty();
        stored.clear();
        spooling.wake();
    }

    private boolean isWanted(BackupPlan plan) {
        return round.filter(last -> last.plan().equals(plan)).isPresent();
    }

    /** A file for an earlier plan may be in another target, and must not get into this one's catalog. */
    private synchronized void stored(BackupPlan plan, BackupFile file) {
        if (isWanted(plan)) {
            stored.put(file.name(), file);
        }
    }

    private void cut() {
        try {
            round.ifPresentOrElse(_ -> spool.cut(), spool::clear);
        } finally {
            shipping.wake();
        }
    }

    private Stream<String> unshipped() {
        return spool.names().stream().filter(name -> !stored.containsKey(name) && !catalogued.contains(name));
    }

    private void ship() {
        for (String name : List.copyOf(catalogued)) {
            spool.remove(name);
            catalogued.remove(name);
        }
        round.filter(Round::labelled).ifPresent(last -> {
            ship(last.plan(), prove(last));
            if (copying.problem().isEmpty() || copying.hasRestedFor(RETRY_NANOS)) {
                copying.wake();
            }
        });
    }

    /** Takes only what waits now, so that catalogued files leave the spool however busy the target is. */
    private void ship(BackupPlan plan, Archive target) {
        List<String> waiting =
                unshipped().limit(Math.max(0, MAX_UNCATALOGUED - stored.size())).toList();
        waiting.stream()
                .takeWhile(_ -> isWanted(plan))
                .gather(Gatherers.mapConcurrent(SHIPPED_AT_ONCE, name -> spool.ship(name, target)))
                .flatMap(Optional::stream)
                .forEach(increment -> stored(plan, increment));
    }

    private Archive prove(Round last) {
        return provedFor(last).orElseGet(() -> {
            Archive target = Archive.at(last.plan().target(), secrets);
            target.checkToken(last.token());
            proved = Optional.of(new Proved(last.token(), target));
            return target;
        });
    }

    private Optional<Archive> provedFor(Round last) {
        return proved.filter(known -> known.token() == last.token()).map(Proved::archive);
    }

    private void copy() {
        paceNanos = System.nanoTime();
        round.ifPresent(last -> provedFor(last)
                .ifPresent(target -> last.toCopy().stream()
                        .filter(this::lacksCopy)
                        .forEach(partition -> copy(last.plan(), partition, target))));
    }

    private synchronized boolean lacksCopy(int partition) {
        return round.filter(last -> last.toCopy().contains(partition)).isPresent()
                && stored.size() < MAX_UNCATALOGUED
                && stored.values().stream()
                        .noneMatch(file -> file instanceof FullCopy copy && copy.partition() == partition);
    }

    private void copy(BackupPlan plan, int partition, Archive target) {
        try {
            store.loans
                    .read(
                            partition,
                            loan -> target.copy(
                                            partition,
                                            loan.of().position(),
                                            loan.of().logTimeMillis(),
                                            loan.source(),
                                            bytes -> pace(plan, bytes))
                                    .with(loan.of().clockOffset()))
                    .ifPresent(copy -> stored(plan, copy));
        } catch (DamagedException damage) {
            store.damaged(damage);
        }
    }

    /** Keeps to the plan's rate, and makes up for a tenth of a second at most. */
    private void pace(BackupPlan plan, int bytes) {
        long second = TimeUnit.SECONDS.toNanos(1);
        paceNanos = Math.max(paceNanos, System.nanoTime() - second / 10) + bytes * second / plan.bytesPerSecond();
        do {
            LockSupport.parkNanos(Math.min(second, paceNanos - System.nanoTime()));
            if (!isWanted(plan)) {
                throw new CancellationException();
            }
        } while (paceNanos > System.nanoTime());
    }

    /** Leaves what was gathered in the spool, for the next start. */
    void close() throws InterruptedException {
        round.ifPresent(_ -> spooling.wake());
        spooling.close();
        round = Optional.empty();
        copying.close();
        shipping.close();
    }
}

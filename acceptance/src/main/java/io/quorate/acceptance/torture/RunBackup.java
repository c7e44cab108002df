package io.quorate.acceptance.torture;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.torture.client.CheckedWorkloads;
import io.quorate.acceptance.torture.client.HistoryRecorder;
import io.quorate.acceptance.torture.client.RestoredState;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.api.Bytes;
import io.quorate.cli.command.backup.RestoreDrill;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import io.quorate.node.logging.LogSetup;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.simulation.history.Result;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.RestorePoints;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The backup of a run: started before the clients, monitored during the faults, and restored afterwards. */
final class RunBackup {
    private static final int FULL_BACKUP_SECONDS = 30;
    private static final long SAMPLE_MILLIS = 300;

    /** A restore point needs an active controller and all leaders, and faults take up most of a run. */
    private static final int MIN_RESTORABLE_PERCENT = 50;

    private final RunPlan plan;
    private final String target;
    private final ControllerView view;
    private final Violations violations;
    private final Queue<Long> lagsMillis = new ConcurrentLinkedQueue<>();

    /**
     * Restore points use the wall clock and the history uses the monotonic clock. These two readings bracket {@code
     * origin}.
     */
    private final long beforeOriginNanos = System.nanoTime();

    private final Instant origin = Instant.now();
    private final long afterOriginNanos = System.nanoTime();

    private volatile Instant newest = Instant.EPOCH;
    private final ClientThreads samplers = new ClientThreads(Thread.ofVirtual());
    private final long fromMillis;
    private long toMillis;

    /** Starts the backup and waits for its first restore point. */
    RunBackup(TorturedCluster cluster) {
        this.plan = cluster.plan;
        this.target = plan.backupTarget().toString();
        this.view = cluster.view();
        this.violations = cluster.violations;
        Map<String, Object> request = Map.of("target", target, "everySeconds", FULL_BACKUP_SECONDS);
        if (!Polling.until(
                        FaultScheduler.HEALTHY_TIMEOUT,
                        () -> view.post("/admin/backup", request).isSuccess())
                || !awaitCurrentRestorePoint()) {
            throw new IllegalStateException("The backup did not start. See the logs in " + plan.directory() + ".");
        }
        fromMillis = System.currentTimeMillis();
        // Two threads, so that sampling continues while no controller responds.
        samplers.repeat(SAMPLE_MILLIS, this::pollNewest);
        samplers.repeat(
                SAMPLE_MILLIS,
                () -> lagsMillis.add(Duration.between(newest, Instant.now()).toMillis()));
    }

    private Instant pollNewest() {
        view.newestRestorePoint().ifPresent(time -> newest = time);
        return newest;
    }

    private boolean awaitCurrentRestorePoint() {
        Instant now = Instant.now();
        return Polling.until(FaultScheduler.HEALTHY_TIMEOUT, () -> pollNewest().isAfter(now));
    }

    /** Waits until the backup covers all writes. Call it after the clients have stopped. */
    void catchUp() {
        toMillis = System.currentTimeMillis();
        samplers.interrupt();
        if (!awaitCurrentRestorePoint()) {
            violations.violation(
                    "the backup did not catch up after the last fault: its newest restore point is " + newest);
        }
    }

    /** Restores random restore points, each into a new cluster, and adds the restored keys to the history as reads. */
    BackupReport restore(
            HistoryRecorder recorder, List<String> keys, CheckedWorkloads workloads, Consumer<String> events) {
        LogSetup.select("text", "error");
        Catalog catalog = new Catalog(Archive.at(target, BackupSecrets.NONE), Catalog.Check.CHECKSUMS);
        RestorePoints points = new RestorePoints(catalog);
        catalog.lost().forEach(violations::violation);
        List<RestorePoints.Span> spans = points.spans();
        List<Instant> times = restorableTimes(spans);
        long percent = Math.min(100, 100L * times.size() * SAMPLE_MILLIS / Math.max(1, toMillis - fromMillis));
        violations.require(percent >= MIN_RESTORABLE_PERCENT, "only %d%% of the run's time can be restored", percent);
        Collections.shuffle(times, new SplittableRandom(plan.seed));
        List<RestorePoints.Restorable> chosen = times.stream()
                .map(time -> points.at(Optional.of(time), OptionalInt.empty()))
                .distinct()
                .limit(plan.restores)
                .toList();
        List<String> restored = new ArrayList<>();
        long checked = 0;
        long collections = 0;
        for (RestorePoints.Restorable point : chosen) {
            try (RestoreDrill drill = new RestoreDrill(target, BackupSecrets.NONE, point);
                    QuorateClient client = drill.client()) {
                RestoredState state = read(point, client);
                collections += workloads.checkRestore(state.name(), client, state.startNanos(), state.endNanos());
                events.accept(state.name() + ": " + state.keys().size() + " keys");
                checked += recorder.restored(state, keys);
                restored.add(point.time().toString());
            } catch (CommandFailedException e) {
                violations.violation(point.time() + " cannot be restored: " + e.getMessage());
            }
        }
        return new BackupReport(Percentiles.of(lagsMillis), percent, gapsMillis(spans), restored, checked, collections);
    }

    /** Samples the write period evenly and returns the times that can be restored. */
    private List<Instant> restorableTimes(List<RestorePoints.Span> spans) {
        List<Instant> times = new ArrayList<>();
        for (long millis = fromMillis; millis <= toMillis; millis += SAMPLE_MILLIS) {
            Instant time = Instant.ofEpochMilli(millis);
            if (spans.stream()
                    .anyMatch(span -> time.isAfter(span.first().time())
                            && time.isBefore(span.last().time()))) {
                times.add(time);
            }
        }
        return times;
    }

    private static List<Long> gapsMillis(List<RestorePoints.Span> spans) {
        return IntStream.range(1, spans.size())
                .mapToObj(i -> Duration.between(
                        spans.get(i - 1).last().time(), spans.get(i).first().time()))
                .map(Duration::toMillis)
                .toList();
    }

    private RestoredState read(RestorePoints.Restorable point, QuorateClient client) {
        Map<String, Result.ReadValue> served = new TreeMap<>();
        for (ListedKey each : client.list(ListOptions.of(Bytes.EMPTY).withValues())) {
            Optional<String> value = each.value().orElseThrow().bytes().asUtf8();
            served.put(each.key().asUtf8().orElseThrow(), new Result.ReadValue(value, Optional.of(each.revision())));
        }
        long startNanos = beforeOriginNanos + nanosSinceOrigin(point.point().startedMillis());
        long endNanos = afterOriginNanos + nanosSinceOrigin(point.point().endedMillis());
        return new RestoredState("restore to " + point.time(), startNanos, endNanos, served);
    }

    private long nanosSinceOrigin(long wallMillis) {
        return Duration.between(origin, Instant.ofEpochMilli(wallMillis)).toNanos();
    }
}

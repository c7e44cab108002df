package io.quorate.core.controller.liveness;

import io.quorate.core.controller.liveness.Symptom.Kind;
import io.quorate.core.message.HealthReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Pure functions that compare the workers with each other, and find the few that explain all symptoms (ADR 81). */
final class Diagnosis {
    /** A slow disk takes at least this many times as long as the median of the others. */
    private static final int SLOW_FACTOR = 5;

    private static final long VERY_SLOW_MICROS = 200_000;
    private static final long STALLED_MICROS = 2_000_000;

    /** A smaller difference in the bytes of one report does not explain a slow sync. */
    private static final long NEGLIGIBLE_BYTES = 1 << 20;

    private static final int MAX_COMPARED_DISKS = 32;

    /**
     * What the controller knows about one loop.
     *
     * @param isResponsive whether it evidently runs, so that its silence is that of a link
     * @param isLinked whether the controller is connected to its peer port
     * @param lastSyncMicros the last time that it has reported, however long ago; 0 if there is none
     */
    record Observed(
            String process,
            String port,
            boolean isResponsive,
            boolean isLinked,
            HealthReport report,
            long lastSyncMicros) {}

    private Diagnosis() {}

    /** @param workers by ID */
    static List<Symptom> symptoms(NavigableMap<String, Observed> workers) {
        List<Symptom> found = new ArrayList<>();
        for (Observed worker : workers.values()) {
            slowDisk(worker, workers.values()).ifPresent(found::add);
            if (worker.isResponsive && !worker.isLinked) {
                found.add(link(Kind.SILENT_LINK, Symptom.CONTROLLER, worker));
            }
            worker.report.silent().stream()
                    .map(workers::get)
                    .filter(peer -> peer != null && peer.isResponsive && worker.isResponsive)
                    .forEach(peer -> found.add(link(Kind.SILENT_LINK, worker.process, peer)));
            worker.report.lossy().stream()
                    .map(workers::get)
                    .filter(Objects::nonNull)
                    .forEach(peer -> found.add(link(Kind.LOSSY_LINK, worker.process, peer)));
        }
        return found;
    }

    private static Symptom link(Kind kind, String observer, Observed peer) {
        return new Symptom(kind, observer, peer.process, peer.port);
    }

    /** Compares a disk with those that write about as much or more, and a stalled one with idle ones too. */
    private static Optional<Symptom> slowDisk(Observed worker, Collection<Observed> all) {
        long micros = worker.report.syncMicros();
        if (micros < HealthReport.SLOW_SYNC_MICROS || !worker.isResponsive) {
            return Optional.empty();
        }
        long minBytes = worker.report.loggedBytes() * 2 / 3 - NEGLIGIBLE_BYTES;
        long[] others = all.stream()
                .filter(other -> !other.process.equals(worker.process) && other.report.loggedBytes() >= minBytes)
                .mapToLong(other -> micros >= STALLED_MICROS ? other.lastSyncMicros : other.report.syncMicros())
                .filter(each -> each > 0)
                .limit(MAX_COMPARED_DISKS)
                .sorted()
                .toArray();
        if (others.length == 0 || micros < SLOW_FACTOR * others[others.length / 2]) {
            return Optional.empty();
        }
        Kind kind = micros >= STALLED_MICROS
                ? Kind.STALLED_DISK
                : micros >= VERY_SLOW_MICROS ? Kind.VERY_SLOW_DISK : Kind.SLOW_DISK;
        return Optional.of(new Symptom(
                kind,
                worker.process,
                worker.process,
                "syncs take " + time(micros) + ", those of the others " + time(others[others.length / 2])));
    }

    private static String time(long micros) {
        return micros >= STALLED_MICROS ? "over " + micros / 1_000_000 + " s" : Math.max(1, micros / 1_000) + " ms";
    }

    /**
     * Assigns each confirmed symptom to one process. This is a greedy vertex cover: of the ends of a link, it blames the one
     * with more faulty parts, then one that is degraded already, then the one that cannot be reached.
     *
     * @param recent also has the symptoms that are not confirmed yet
     */
    static NavigableMap<String, List<Symptom>> blame(
            List<Symptom> confirmed, List<Symptom> recent, Predicate<String> isDegraded) {
        Map<String, Integer> parts = new TreeMap<>();
        recent.stream()
                .map(Symptom::part)
                .distinct()
                .flatMap(List::stream)
                .forEach(process -> parts.merge(process, 1, Integer::sum));
        NavigableMap<String, List<Symptom>> blamed = new TreeMap<>();
        Comparator<String> likelihood = Comparator.<String, Boolean>comparing(
                        process -> !process.equals(Symptom.CONTROLLER))
                .thenComparing(blamed::containsKey)
                .thenComparing(process -> parts.getOrDefault(process, 0))
                .thenComparing(isDegraded::test);
        confirmed.stream()
                .sorted(Comparator.comparing(symptom -> !symptom.isOfDisk()))
                .forEachOrdered(symptom -> {
                    String process = likelihood.compare(symptom.observer(), symptom.subject()) > 0
                            ? symptom.observer()
                            : symptom.subject();
                    blamed.computeIfAbsent(process, _ -> new ArrayList<>()).add(symptom);
                });
        return blamed;
    }
}

package io.quorate.http.monitor;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.core.activity.TrafficHistory;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.key.Database;
import io.quorate.core.port.ControllerService;
import io.quorate.http.exchange.Certificates;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.outgoing.NodeHttpClient.Request;
import io.quorate.platform.fault.InjectedFaults;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Serves {@code /ui/api/overview} and {@code /admin/activity}. A standby polls the workers too, so that it has their
 * history when it becomes active. Confined to the controller's event loop.
 */
public final class ClusterMonitor {
    /** A larger cluster is polled less often, so that the cost stays the same. */
    private static final int MAX_WORKERS_PER_INTERVAL = 100;

    /** Less than the interval, and than the time for which a client waits. */
    private static final long TIMEOUT_MILLIS = 1_500;

    /**
     * The body of {@code /ui/api/overview}.
     *
     * @param intervalMillis the time between two points
     * @param level the cluster's feature level
     * @param releases of the controllers and workers, by ID
     * @param certificateEndMillis when this controller's certificate expires, if that is soon
     */
    @JsonInclude(NON_ABSENT)
    record Overview(
            long nowMillis,
            long intervalMillis,
            List<TrafficHistory.Point> points,
            Map<String, Worker> workers,
            int level,
            Map<String, Software> releases,
            List<String> diskLow,
            ControllerService.Maintenance maintenance,
            Optional<Long> certificateEndMillis) {}

    /** A worker's last sample, and its age. */
    record Worker(long ageMillis, WorkerSample sample) {}

    private final Vertx vertx;
    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final Certificates certificates;
    private final TrafficHistory history = new TrafficHistory();
    private long timer = -1;
    private long ticks;

    public ClusterMonitor(Vertx vertx, ControllerService service, NodeHttpClient upstream, Certificates certificates) {
        this.vertx = vertx;
        this.service = service;
        this.upstream = upstream;
        this.certificates = certificates;
    }

    /** Starts polling. Call on the event loop. */
    public void start() {
        long delayMillis = AlignedTicks.untilNextMillis(System.nanoTime(), TrafficHistory.INTERVAL_MILLIS);
        timer = vertx.setPeriodic(delayMillis, TrafficHistory.INTERVAL_MILLIS, _ -> poll());
    }

    public void stop() {
        vertx.cancelTimer(timer);
    }

    private int ticksPerPoll() {
        return Math.max(1, Math.ceilDiv(service.map().workers().size(), MAX_WORKERS_PER_INTERVAL));
    }

    private void poll() {
        if (ticks++ % ticksPerPoll() == 0) {
            Map<String, Request> requests = new TreeMap<>();
            service.map().workers().forEach((worker, address) -> {
                String target = LoopId.of(worker).isFirst()
                        ? "/stats"
                        : "/stats?loop=" + LoopId.of(worker).number();
                requests.put(worker, Request.get(address.http(), target, Map.of(), TIMEOUT_MILLIS));
            });
            upstream.sendAll(
                    requests,
                    result -> result.read(WorkerSample.class).map(sample -> new TrafficHistory.Received(sample, now())),
                    samples -> history.add(service.map().workers().keySet(), samples, now()));
        }
    }

    private static Now now() {
        return new Now(System.nanoTime(), InjectedFaults.wallMillis());
    }

    public void overview(Exchange exchange) {
        exchange.query(List.of());
        Now now = now();
        Map<String, Worker> workers = new TreeMap<>();
        history.latest()
                .forEach((id, last) -> workers.put(
                        id,
                        new Worker(
                                (now.monotonicNanos() - last.at().monotonicNanos()) / Now.NANOS_PER_MILLI,
                                last.sample())));
        ControllerService.ControllerStatus status = service.status();
        List<ControllerService.WorkerView> views = service.workers();
        Map<String, Software> releases = new TreeMap<>(status.controllers());
        views.forEach(worker -> releases.put(worker.worker(), worker.software()));
        exchange.respond(new Overview(
                now.wallMillis(),
                ticksPerPoll() * TrafficHistory.INTERVAL_MILLIS,
                history.points(),
                workers,
                status.clusterLevel(),
                releases,
                views.stream()
                        .filter(ControllerService.WorkerView::diskLow)
                        .map(ControllerService.WorkerView::worker)
                        .toList(),
                service.maintenance(),
                certificates.imminentExpiry().map(Instant::toEpochMilli)));
    }

    /** The workers authenticate the user themselves, and omit the keys that the user may not read. */
    public void activity(Exchange exchange) {
        int database = exchange.query(List.of("db")).number("db", 0, Database.COUNT - 1, -1);
        Map<String, Request> processes = new TreeMap<>();
        service.map()
                .workers()
                .forEach((worker, address) -> processes.put(
                        worker,
                        Request.get(address.http(), "/activity", exchange.forwardingHeaders(), TIMEOUT_MILLIS)));
        processes.keySet().removeIf(worker -> !LoopId.of(worker).isFirst());
        upstream.sendAll(
                processes,
                result -> result.read(Activity.class).map(all -> database < 0 ? all : all.in(database)),
                exchange.guarded(responses -> {
                    List<String> unreported = processes.keySet().stream()
                            .filter(worker -> !responses.containsKey(worker))
                            .toList();
                    exchange.respond(Activity.merged(responses.values(), unreported));
                }));
    }
}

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
import io.quorate.core.port.ClusterEvent;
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
import java.util.stream.Stream;

/**
 * Serves {@code /ui/api/overview} and {@code /admin/activity}. A standby polls the workers too, and copies the events and
 * the earlier traffic from the active controller, so that a failover loses neither. Confined to the controller's event loop.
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
    public record Overview(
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
    public record Worker(long ageMillis, WorkerSample sample) {}

    /** The body of {@code /history}, which a standby copies from the active controller. */
    record History(List<ClusterEvent> events, List<TrafficHistory.Point> points) {}

    private final Vertx vertx;
    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final Certificates certificates;
    private final TrafficHistory history = new TrafficHistory();
    private long timer = -1;
    private long ticks;
    private List<ClusterEvent> events = List.of();
    private boolean hasEarlierPoints;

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
        ControllerService.ControllerStatus status = service.status();
        if (status.active()) {
            events = events();
        } else if (!service.map().workers().isEmpty()) {
            status.activeController().ifPresent(this::copyHistory);
        }
    }

    private void copyHistory(String active) {
        upstream.sendAll(
                Map.of(
                        active,
                        Request.get(
                                active, hasEarlierPoints ? "/history" : "/history?points", Map.of(), TIMEOUT_MILLIS)),
                result ->
                        result.read(History.class).filter(copy -> !copy.events().isEmpty()),
                copies -> copies.values().forEach(copy -> {
                    events = copy.events();
                    history.prepend(copy.points());
                    hasEarlierPoints = true;
                }));
    }

    public void history(Exchange exchange) {
        boolean withPoints = exchange.query(List.of("points")).flag("points");
        exchange.respond(new History(
                service.status().active() ? events() : List.of(), withPoints ? history.points() : List.of()));
    }

    /** Returns those of earlier active controllers, and then this one's. Active controller only. */
    public List<ClusterEvent> events() {
        List<ClusterEvent> own = service.events();
        long firstMillis = own.isEmpty() ? Long.MAX_VALUE : own.getFirst().atMillis();
        List<ClusterEvent> all = Stream.concat(
                        events.stream().takeWhile(event -> event.atMillis() < firstMillis), own.stream())
                .toList();
        return all.subList(Math.max(0, all.size() - ClusterEvent.MAX_RETAINED), all.size());
    }

    private static Now now() {
        return new Now(System.nanoTime(), InjectedFaults.wallMillis());
    }

    public void overview(Exchange exchange) {
        exchange.query(List.of());
        exchange.respond(overview());
    }

    public Overview overview() {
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
        return new Overview(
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
                certificates.imminentExpiry().map(Instant::toEpochMilli));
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

package io.quorate.http.worker;

import static io.quorate.http.exchange.Permission.ADMIN;
import static io.quorate.http.exchange.Permission.AUTHENTICATED;
import static io.quorate.http.exchange.Permission.MONITOR;
import static io.quorate.http.exchange.Permission.NODE;
import static io.quorate.http.exchange.Permission.NONE;
import static io.quorate.http.exchange.Route.delete;
import static io.quorate.http.exchange.Route.get;
import static io.quorate.http.exchange.Route.getWithoutHead;
import static io.quorate.http.exchange.Route.patch;
import static io.quorate.http.exchange.Route.post;
import static io.quorate.http.exchange.Route.put;

import io.quorate.api.Problem;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.port.Gate;
import io.quorate.core.port.WorkerService;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.core.port.WorkerService.PullReport;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpListener;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.LongUrls;
import io.quorate.http.exchange.MapHandler;
import io.quorate.http.exchange.OpenApi;
import io.quorate.http.exchange.Probes;
import io.quorate.http.exchange.RequestMeter;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Routes;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.kv.BatchHandler;
import io.quorate.http.kv.CollectionExecutor;
import io.quorate.http.kv.CollectionReads;
import io.quorate.http.kv.CollectionWrites;
import io.quorate.http.kv.DefinitionsHandler;
import io.quorate.http.kv.KvHandler;
import io.quorate.http.kv.ReplicateHandler;
import io.quorate.http.kv.SessionHandler;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import io.quorate.http.monitor.Activity;
import io.quorate.http.monitor.DatabaseCounts;
import io.quorate.http.monitor.RelaxedDatabases;
import io.quorate.http.scan.KeyPages;
import io.quorate.http.scan.KvPrefixHandler;
import io.quorate.http.search.SearchHandler;
import io.quorate.http.watch.WatchHandler;
import io.quorate.http.watch.WatchMetrics;
import io.quorate.http.watch.WatchScheduler;
import io.quorate.http.worker.LoopServers.Checks;
import io.quorate.http.worker.LoopServers.Loop;
import io.quorate.platform.heap.ClientMemory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** A worker's HTTP server. It calls the service on the worker's event loop and expects callbacks on that loop. */
public final class WorkerHttp {
    private final WorkerService service;
    private final HttpSettings settings;
    private final WatchMetrics watchMetrics = new WatchMetrics();
    private final LoopServers loops;
    private final Loop self;
    private final Probes probes;
    private final Routes routes;
    private final HttpListener listener;

    /**
     * @param context the worker's event loop
     * @param scrape returns the metrics in the Prometheus text format
     */
    public WorkerHttp(
            Vertx vertx,
            Context context,
            WorkerService service,
            HttpSettings settings,
            ClientMemory memory,
            Supplier<String> scrape,
            RequestMeter meter,
            LoopServers loops) {
        this.service = service;
        this.settings = settings;
        this.loops = loops;
        this.self = new Loop(context, service);
        this.probes = new Probes(settings.certificates(), scrape);
        var watch = new WatchHandler(new WatchScheduler(vertx, context, watchMetrics));
        this.routes = new Routes(
                Stream.concat(dataRoutes(watch).stream(), nodeRoutes().stream()).toList(), "");
        this.listener = new HttpListener(vertx, context, settings, memory, routes::permission, this::route, meter);
    }

    /** Starts listening. Completes with the port, or fails with a message for the operator. */
    public Future<Integer> start() {
        loops.add(self);
        return listener.start().onFailure(_ -> loops.remove(self));
    }

    /** Stops accepting requests, waits up to the grace period for those in flight, and closes. */
    public Future<Void> close(Duration grace) {
        loops.remove(self);
        return listener.close(grace);
    }

    /** May be called from any thread. */
    public WatchMetrics watches() {
        return watchMetrics;
    }

    /** The handlers authorize the individual keys. */
    private List<Route> dataRoutes(WatchHandler watch) {
        var kv = new KvHandler(settings);
        var prefixes = new KvPrefixHandler();
        var collections = new CollectionExecutor(settings);
        var elements = new CollectionWrites(collections);
        var search = new SearchHandler(settings);
        return List.of(
                get("/kv/{key}", AUTHENTICATED, withCalls(kv::get)),
                put("/kv/{key}", AUTHENTICATED, withCalls(kv::put)),
                post("/kv/{key}", AUTHENTICATED, withCalls(kv::add)),
                patch("/kv/{key}", AUTHENTICATED, withCalls(kv::patch)),
                delete("/kv/{key}", AUTHENTICATED, withCalls(kv::delete)),
                post("/batch", AUTHENTICATED, withCalls(BatchHandler::handle)),
                post("/sessions", AUTHENTICATED, withCalls(SessionHandler::handle)),
                get("/kv", AUTHENTICATED, withCalls(prefixes::list)),
                getWithoutHead("/largest", AUTHENTICATED, withCalls(prefixes::largest)),
                delete("/kv", AUTHENTICATED, withCalls(prefixes::delete)),
                get(
                        "/collections/{key}",
                        AUTHENTICATED,
                        withCalls(calls -> CollectionReads.handle(calls, collections))),
                put("/collections/{key}", AUTHENTICATED, withCalls(elements::handle)),
                post("/collections/{key}", AUTHENTICATED, withCalls(elements::edit)),
                getWithoutHead("/watch", AUTHENTICATED, withCalls(watch::handle)),
                get("/indexes", AUTHENTICATED, withCalls(search::indexes)),
                get("/indexes/definitions", AUTHENTICATED, withCalls(DefinitionsHandler::indexes)),
                post("/search", AUTHENTICATED, withCalls(search::search)),
                get("/functions", AUTHENTICATED, withCalls(DefinitionsHandler::functions)),
                put("/functions", AUTHENTICATED, withCalls(DefinitionsHandler::putFunctions)),
                post("/request", AUTHENTICATED, this::withLongUrl),
                get("/keys", AUTHENTICATED, withCalls(this::keys)),
                post("/replicate/{key}", AUTHENTICATED, withCalls(ReplicateHandler::handle)));
    }

    private Consumer<Exchange> withCalls(Consumer<WorkerCalls> handler) {
        return exchange -> handler.accept(new WorkerCalls(service, settings, exchange));
    }

    private void withLongUrl(Exchange exchange) {
        LongUrls.handle(exchange, routes, CollectionExecutor.MAX_BODY_BYTES);
    }

    private List<Route> nodeRoutes() {
        var map = new MapHandler(
                service::map, () -> Optional.of(service.numbering()).filter(_ -> service.knowsRedisConfig()));
        return List.of(
                post("/pull", ADMIN, this::pull),
                getWithoutHead("/compact", ADMIN, this::compact),
                post("/compact", ADMIN, this::compact),
                get("/stats", NODE, this::stats),
                get("/counts", NODE, exchange -> DatabaseCounts.respond(exchange, service)),
                get("/relaxed", NODE, this::relaxed),
                get("/activity", MONITOR, this::activity),
                get("/map", NONE, map::handle),
                get("/health", NONE, this::health),
                get("/livez", NONE, probes::live),
                get(
                        "/readyz",
                        NONE,
                        exchange -> probe(exchange, loop -> loop.status().checks())),
                get("/rolloutz", NONE, exchange -> probe(exchange, WorkerService::rolloutChecks)),
                get("/trafficz", NONE, exchange -> probe(exchange, WorkerService::trafficChecks)),
                get("/metrics", MONITOR, probes::metrics),
                get("/openapi.json", NONE, new OpenApi("worker")::handle));
    }

    private void route(Exchange exchange) {
        if (settings.access().gate().isLoading() && routes.permission(exchange) == AUTHENTICATED) {
            throw ProblemException.of(Problem.NOT_READY, Gate.REASON);
        }
        routes.dispatch(exchange);
    }

    private <T> void askLoops(Exchange exchange, BiConsumer<Loop, Consumer<T>> query, Consumer<List<T>> callback) {
        loops.ask(self, query)
                .onSuccess(exchange.guarded(callback)::accept)
                .onFailure(_ -> exchange.reject(
                        ProblemException.of(Problem.INTERNAL, "A loop of this worker did not respond. Try again.")));
    }

    private <T> void readLoops(Exchange exchange, Function<Loop, T> read, Consumer<List<T>> callback) {
        askLoops(exchange, (loop, reply) -> reply.accept(read.apply(loop)), callback);
    }

    private void probe(Exchange exchange, Function<WorkerService, SequencedMap<String, Boolean>> checks) {
        readLoops(
                exchange,
                loop -> new Checks(loop.service().status().worker(), checks.apply(loop.service())),
                all -> probes.ready(exchange, loops.combine(all, service.map())));
    }

    private void stats(Exchange exchange) {
        int number = exchange.query(List.of("loop")).number("loop", 1, LoopId.MAX_LOOPS, 1);
        readLoops(
                exchange,
                loop -> Optional.of(loop.service())
                        .filter(each -> LoopId.of(each.status().worker()).number() == number)
                        .map(WorkerService::sample),
                samples -> exchange.respond(samples.stream()
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseThrow(() -> ProblemException.badRequest("Loop " + number + " is not running."))));
    }

    private void relaxed(Exchange exchange) {
        exchange.query(List.of());
        readLoops(
                exchange,
                loop -> loop.service().redisConfig().relaxedNumbers(),
                all -> exchange.respond(new RelaxedDatabases(all)));
    }

    private void activity(Exchange exchange) {
        exchange.query(List.of());
        Permissions reader = exchange.permissions();
        readLoops(
                exchange,
                loop -> Activity.of(loop.service(), reader),
                all -> exchange.respond(all.size() == 1 ? all.getFirst() : Activity.merged(all, List.of())));
    }

    private void health(Exchange exchange) {
        readLoops(exchange, loop -> loop.service().status(), all -> exchange.json(200, json -> writeHealth(json, all)));
    }

    private void writeHealth(JsonGenerator json, List<WorkerStatus> all) {
        WorkerStatus first = Collections.min(all, Comparator.comparing(WorkerStatus::worker));
        List<Checks> checks = all.stream()
                .map(loop -> new Checks(loop.worker(), loop.checks()))
                .toList();
        json.writeStringProperty("status", "worker up");
        json.writeStringProperty("id", LoopId.processOf(first.worker()).id());
        ResponseJson.orNull(json, "cluster", first.cluster());
        json.writeNumberProperty("incarnation", Incarnation.starts(first.incarnation()));
        writeSum(json, "partitionsHeld", all, WorkerStatus::partitionsHeld);
        writeSum(json, "partitionsLed", all, WorkerStatus::partitionsLed);
        json.writeBooleanProperty("draining", all.stream().anyMatch(WorkerStatus::draining));
        json.writeBooleanProperty("ready", !loops.combine(checks, service.map()).containsValue(false));
        json.writeNumberProperty("mapVersion", service.map().version());
        json.writeStringProperty("version", first.software().version());
        json.writeNumberProperty("level", first.software().level());
        json.writeBooleanProperty("certified", first.software().certified());
    }

    private static <T> void writeSum(JsonGenerator json, String name, List<T> ofLoops, ToLongFunction<T> number) {
        json.writeNumberProperty(name, ofLoops.stream().mapToLong(number).sum());
    }

    /** Returns one page of the keys stored on this worker. */
    private void keys(WorkerCalls calls) {
        RequestKeys keys = calls.keys(KeyPages.PARAMETERS);
        KeyPrefix prefix = keys.prefix();
        KeyQuery query = KeyPages.query(keys.query(), prefix);
        calls.authorize("list", prefix);
        keys(calls.exchange(), prefix, query);
    }

    private void keys(Exchange exchange, KeyPrefix prefix, KeyQuery query) {
        this.<KeyPage>askLoops(exchange, (loop, reply) -> loop.service().keys(query, reply), pages -> {
            KeyPage all = KeyPages.merged(pages, query.limit());
            KeyPage own = KeyPages.within(all, prefix);
            if (own.keys().isEmpty() && !all.keys().isEmpty() && all.more() && exchange.isOpen()) {
                keys(exchange, prefix, KeyPages.beyond(query, all.keys().getLast()));
            } else {
                KeyPages.respond(exchange, own);
            }
        });
    }

    private void compact(Exchange exchange) {
        boolean starts = exchange.method().equals("POST");
        readLoops(
                exchange,
                loop -> loop.service().compact(starts),
                running -> exchange.json(200, json -> json.writeBooleanProperty("running", running.contains(true))));
    }

    private void pull(Exchange exchange) {
        this.<PullReport>askLoops(
                exchange,
                (loop, reply) -> loop.service().pull(reply),
                reports -> exchange.json(200, json -> write(json, reports)));
    }

    private static void write(JsonGenerator json, List<PullReport> reports) {
        writeSum(json, "partitions", reports, PullReport::partitions);
        writeSum(json, "behind", reports, PullReport::behind);
        writeSum(json, "repaired", reports, PullReport::repaired);
        writeSum(json, "snapshots", reports, PullReport::snapshots);
        writeSum(json, "bytes", reports, PullReport::bytes);
        json.writeNumberProperty(
                "millis", reports.stream().mapToLong(PullReport::millis).max().orElseThrow());
    }
}

package io.quorate.http.controller;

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

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Problem;
import io.quorate.core.access.AccessRules;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.Gate;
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
import io.quorate.http.message.ProblemException;
import io.quorate.http.monitor.ClusterMonitor;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.platform.heap.ClientMemory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The controller's HTTP server, including the web UI. It runs on the controller's event loop, where it calls the services
 * and receives their callbacks. {@link #routes} lists every operation.
 */
public final class ControllerHttp {
    private static final long CLIENT_MEMORY_BYTES = 64L << 20;

    /** The size limit for a response from another node: the largest value as JSON, or the largest partition map. */
    private static final long MAX_UPSTREAM_RESPONSE_BYTES = 64L << 20;

    private final ClusterHandler cluster;
    private final HttpSettings settings;
    private final RedisHandler redis;
    private final GroupService controllers;
    private final AccessHandler access;
    private final ClusterMonitor monitor;
    private final BackupHandler backup;
    private final Context context;
    private final Probes probes;
    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final Relay relay;
    private final ActiveControllerProxy proxy;
    private final Routes table;
    private final HttpListener listener;

    /**
     * Creates the server without binding its port.
     *
     * @param context the controller's event loop
     * @param mayReport whether the peer of a connection is authorized to send heartbeats for a worker
     * @param scrape renders the metrics in the Prometheus text format
     */
    public ControllerHttp(
            Vertx vertx,
            Context context,
            ControllerService service,
            GroupService controllers,
            BackupService backups,
            Dialer dialer,
            BiPredicate<ChannelPipeline, String> mayReport,
            HttpSettings settings,
            Supplier<String> scrape,
            RequestMeter meter) {
        this.upstream = new NodeHttpClient(vertx, dialer, settings.requestTimeoutMillis(), MAX_UPSTREAM_RESPONSE_BYTES);
        this.relay = new Relay(vertx, dialer, upstream, settings);
        this.proxy =
                new ActiveControllerProxy(service, relay, new QuorumDiagnosis(controllers, upstream, service::map));
        this.cluster = new ClusterHandler(service, controllers);
        RedisConfigChanges redisChanges = new RedisConfigChanges(service, upstream);
        this.redis = new RedisHandler(service, upstream, redisChanges);
        this.settings = settings;
        this.controllers = controllers;
        this.access = new AccessHandler(service);
        this.monitor = new ClusterMonitor(vertx, service, upstream, settings.certificates());
        this.context = context;
        this.service = service;
        this.probes = new Probes(settings.certificates(), scrape);
        var heartbeat = new HeartbeatHandler(redisChanges, settings.access().gate(), mayReport);
        this.backup = new BackupHandler(backups);
        this.table = new Routes(
                Stream.of(routes(vertx, heartbeat), consoleRoutes(), StaticFiles.routes())
                        .flatMap(List::stream)
                        .toList(),
                "; keys are served by the workers under /kv/{key}");
        var memory = new ClientMemory(CLIENT_MEMORY_BYTES, (millis, step) -> vertx.setTimer(millis, _ -> step.run()));
        this.listener = new HttpListener(vertx, context, settings, memory, table::permission, table::dispatch, meter);
    }

    private List<Route> routes(Vertx vertx, HeartbeatHandler heartbeat) {
        var admin = new AdminHandler(service);
        var group = new GroupHandler(controllers);
        var rollout = new DurabilityRollout(vertx, service, upstream);
        return List.of(
                post("/heartbeat", NODE, heartbeat::handle),
                post("/default-limit", NODE, active(redis::defaultLimit)),
                post("/declaration", NODE, exchange -> access.declare(exchange, settings.certificates())),
                post("/acl", NODE, exchange -> access.edit(exchange, settings.certificates())),
                get("/health", NONE, activeIfReachable(cluster::health)),
                get(
                        "/map",
                        NONE,
                        active(new MapHandler(
                                service::map,
                                () -> Optional.of(service.redisConfig().numbering()))::handle)),
                post("/request", AUTHENTICATED, this::withLongUrl),
                get("/workers", MONITOR, active(cluster::workers)),
                get("/partitions", MONITOR, active(cluster::partitions)),
                post("/admin/settings", ADMIN, active(admin::updateSettings)),
                get("/admin/settings", MONITOR, active(admin::settings)),
                post("/admin/redis", ADMIN, active(redis::configure)),
                get("/admin/databases", MONITOR, active(redis::databases)),
                post("/admin/databases", ADMIN, active(redis::limit)),
                post("/admin/durability", ADMIN, active(exchange -> redis.durability(exchange, rollout))),
                post("/admin/drain", ADMIN, active(admin::drain)),
                post("/admin/forget", ADMIN, active(admin::forget)),
                post("/admin/controllers", ADMIN, active(loaded(group::update))),
                get("/admin/controllers", MONITOR, active(group::list)),
                get("/admin/activity", MONITOR, active(monitor::activity)),
                get("/admin/plan", MONITOR, active(admin::plan)),
                post("/admin/salvage", ADMIN, active(admin::salvage)),
                get("/admin/salvage", MONITOR, active(admin::salvagePlan)),
                get("/admin/backup", MONITOR, active(backup::status)),
                post("/admin/backup", ADMIN, active(loaded(backup::start))),
                delete("/admin/backup", ADMIN, active(backup::stop)),
                post("/admin/restore", ADMIN, active(loaded(backup::restore))),
                get("/admin/access", ADMIN, active(access::list)),
                put("/admin/users/{name}", ADMIN, active(access::putUser)),
                delete("/admin/users/{name}", ADMIN, active(access.remove(AccessRules::withoutUser))),
                put("/admin/roles/{name}", ADMIN, active(access::putRole)),
                delete("/admin/roles/{name}", ADMIN, active(access.remove(AccessRules::withoutRole))),
                post("/admin/tokens", ADMIN, active(access::createToken)),
                delete("/admin/tokens/{name}", ADMIN, active(access.remove(AccessRules::withoutToken))),
                get("/admin/whoami", AUTHENTICATED, activeIfReachable(access::whoAmI)),
                get("/livez", NONE, probes::live),
                get(
                        "/readyz",
                        NONE,
                        exchange -> ready(exchange, service.status().checks())),
                get("/rolloutz", NONE, this::rollout),
                get("/metrics", MONITOR, exchange -> redis.beforeScrape(exchange, () -> probes.metrics(exchange))),
                get("/openapi.json", NONE, new OpenApi("controller")::handle));
    }

    /** The Redis databases as they were counted for the scrape in progress. */
    public List<AdminApi.Database> scrapedDatabases() {
        return redis.scraped();
    }

    /** Active controller only. */
    public Verdict verdict() {
        return Verdict.of(facts());
    }

    private Verdict.Facts facts() {
        return cluster.facts(backup.current(), monitor.overview());
    }

    /** A controller without a vote has no roles. */
    private void whoAmI(Exchange exchange) {
        (service.map().cluster().isPresent()
                                || !settings.access().authenticates()
                                || service.status().active()
                        ? activeIfReachable(access::whoAmI)
                        : active(access::whoAmI))
                .accept(exchange);
    }

    private List<Route> consoleRoutes() {
        var login = new UiLoginHandler(settings.access(), service);
        Consumer<Exchange> worker = active(new WorkerProxy(service, relay)::handle);
        return List.of(
                post("/ui/api/sign-in", NONE, active(login::signIn)),
                post("/ui/api/sign-out", AUTHENTICATED, exchange -> login.signOut(exchange, this::active)),
                get("/ui/api/whoami", AUTHENTICATED, this::whoAmI),
                get("/ui/api/cluster", MONITOR, active(new ClusterDocument(service, controllers, this::facts)::handle)),
                get("/ui/api/events", MONITOR, active(exchange -> cluster.events(exchange, monitor.events()))),
                getWithoutHead("/history", NODE, monitor::history),
                get("/ui/api/overview", MONITOR, active(monitor::overview)),
                get("/ui/api/backup", MONITOR, active(backup::overview)),
                get("/ui/api/keys", AUTHENTICATED, worker),
                get("/ui/api/kv", AUTHENTICATED, worker),
                getWithoutHead("/ui/api/largest", AUTHENTICATED, worker),
                delete("/ui/api/kv", AUTHENTICATED, worker),
                getWithoutHead("/ui/api/kv/{key}", AUTHENTICATED, worker),
                put("/ui/api/kv/{key}", AUTHENTICATED, worker),
                patch("/ui/api/kv/{key}", AUTHENTICATED, worker),
                delete("/ui/api/kv/{key}", AUTHENTICATED, worker),
                getWithoutHead("/ui/api/collections/{key}", AUTHENTICATED, worker),
                put("/ui/api/collections/{key}", AUTHENTICATED, worker),
                post("/ui/api/collections/{key}", AUTHENTICATED, worker),
                getWithoutHead("/ui/api/indexes", AUTHENTICATED, worker),
                post("/ui/api/search", AUTHENTICATED, worker),
                getWithoutHead("/ui/api/watch", AUTHENTICATED, worker));
    }

    private void rollout(Exchange exchange) {
        ready(exchange, new TreeMap<>(Map.of("metadata log has caught up", controllers.hasCaughtUp())));
    }

    private void ready(Exchange exchange, SequencedMap<String, Boolean> checks) {
        SequencedMap<String, Boolean> all = new LinkedHashMap<>(checks);
        if (settings.access().gate().isLoading()) {
            all.put(Gate.CHECK, false);
        }
        probes.ready(exchange, all);
    }

    /** Rejects a request while the node's data is incomplete. */
    private Consumer<Exchange> loaded(Consumer<Exchange> handler) {
        return exchange -> {
            if (settings.access().gate().isLoading()) {
                throw ProblemException.of(Problem.NOT_READY, Gate.REASON);
            }
            handler.accept(exchange);
        };
    }

    /** Makes a standby forward the request to the active controller. */
    private Consumer<Exchange> active(Consumer<Exchange> handler) {
        return exchange -> proxy.activeOnly(exchange, handler);
    }

    /** A controller without a vote does not know the cluster, so it answers only as a last resort. */
    private Consumer<Exchange> activeIfReachable(Consumer<Exchange> handler) {
        return exchange -> proxy.activeOr(exchange, handler, _ -> handler.accept(exchange));
    }

    private void withLongUrl(Exchange exchange) {
        LongUrls.handle(exchange, table, relay.maxBodyBytes());
    }

    /** Binds the port and returns it, or fails with a message for the operator. */
    public Future<Integer> start() {
        return listener.start().onSuccess(_ -> context.runOnContext(_ -> monitor.start()));
    }

    /** Aborts watches, stops accepting requests, waits up to {@code grace} for those in flight, and closes. */
    public Future<Void> close(Duration grace) {
        Promise<Void> aborted = Promise.promise();
        context.runOnContext(_ -> {
            monitor.stop();
            relay.close().onComplete(aborted);
        });
        return aborted.future().eventually(() -> listener.close(grace)).eventually(upstream::close);
    }
}

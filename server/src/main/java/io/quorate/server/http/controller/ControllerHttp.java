package io.quorate.server.http.controller;

import io.netty.channel.ChannelPipeline;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpListener;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.MapHandler;
import io.quorate.server.http.exchange.OpenApi;
import io.quorate.server.http.exchange.Permission;
import io.quorate.server.http.exchange.Probes;
import io.quorate.server.http.exchange.RequestMeter;
import io.quorate.server.http.exchange.Routes;
import io.quorate.server.http.outgoing.Dialer;
import io.quorate.server.http.outgoing.NodeHttpClient;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * The HTTP front end of a controller with the web UI, on the controller's own event loop.
 *
 * <p>It calls the service on that loop and expects to be answered on it. While another controller is active, what only
 * that one can answer is passed on to it under the address that {@link ControllerService.ControllerStatus} names;
 * heartbeats are told where to go.
 */
public final class ControllerHttp {
    private static final String PATHS =
            "/, /health, /map, /workers, /partitions, /heartbeat, /admin/settings, /admin/drain, /admin/forget,"
                    + " /admin/controllers, /admin/plan, /admin/salvage, /admin/backup, /admin/restore, /admin/access,"
                    + " /admin/users/{name}, /admin/roles/{name}, /admin/tokens, /admin/tokens/{name}, /admin/whoami,"
                    + " /livez, /readyz, /rolloutz, /metrics, /openapi.json; keys are served by the workers under"
                    + " /kv/{key}";
    /** The longest answer taken from a worker or another controller: the longest value as JSON, or the largest map. */
    private static final long MAX_UPSTREAM_RESPONSE_BYTES = 64L << 20;

    private final ClusterHandler cluster;
    private final MapHandler map;
    private final HeartbeatHandler heartbeat;
    private final AdminHandler admin;
    private final GroupService controllers;
    private final GroupHandler group;
    private final BackupHandler backup;
    private final MaintenanceHandler maintenance;
    private final AccessHandler access;
    private final UiLoginHandler signIn;
    private final ClusterDocument document;
    private final UiKvHandler uiApi;
    private final UiKeysHandler uiKeys;
    private final UiWatchHandler uiWatch;
    private final StaticFiles files = new StaticFiles();
    private final Probes probes;
    private final OpenApi openApi = new OpenApi("controller");
    private final NodeHttpClient upstream;
    private final StreamProxy relay;
    private final ActiveControllerProxy active;
    private final HttpListener front;

    /**
     * @param context the controller's event loop
     * @param dialling connects it with workers and other controllers
     * @param mayReport whether who is at the other end of a connection may report for a worker
     * @param scrape the metrics in the text format of Prometheus
     */
    public ControllerHttp(
            Vertx vertx,
            Context context,
            ControllerService service,
            GroupService controllers,
            BackupService backups,
            Dialer dialling,
            BiPredicate<ChannelPipeline, String> mayReport,
            HttpSettings settings,
            Supplier<String> scrape,
            RequestMeter meter) {
        this.cluster = new ClusterHandler(service, controllers, settings.access());
        this.controllers = controllers;
        this.group = new GroupHandler(controllers, settings.access());
        this.backup = new BackupHandler(backups);
        this.maintenance = new MaintenanceHandler(service);
        this.map = new MapHandler(service::map, settings.access());
        this.heartbeat = new HeartbeatHandler(service, mayReport);
        this.admin = new AdminHandler(service);
        this.access = new AccessHandler(service);
        this.signIn = new UiLoginHandler(settings.access(), service);
        this.document = new ClusterDocument(service);
        this.upstream =
                new NodeHttpClient(vertx, dialling, settings.requestTimeoutMillis(), MAX_UPSTREAM_RESPONSE_BYTES);
        this.uiApi = new UiKvHandler(service, upstream, settings);
        this.uiKeys = new UiKeysHandler(service, upstream, settings);
        this.active = new ActiveControllerProxy(service, controllers, upstream, settings);
        this.relay = new StreamProxy(vertx, context, dialling, settings.requestTimeoutMillis());
        this.uiWatch = new UiWatchHandler(service, active, relay, settings);
        this.probes = new Probes(() -> service.status().checks(), settings.certificates(), scrape);
        this.front = new HttpListener(vertx, context, settings, this::need, this::route, meter);
    }

    /** Begins to listen. Gives the port, or fails with a message for the person who started the process. */
    public Future<Integer> start() {
        return front.start();
    }

    /** Ends watches, takes no further requests, waits for those under way as long as the grace lasts, and closes. */
    public Future<Void> close(Duration grace) {
        return relay.close().eventually(() -> front.close(grace)).eventually(upstream::close);
    }

    /** A path that is not named here is for those who run the cluster. */
    private Permission need(Exchange exchange) {
        String path = exchange.path();
        if (path.startsWith(UiKvHandler.KV_PREFIX)) {
            return Permission.AUTHENTICATED;
        }
        return switch (path) {
            case "/", "/map", "/health", "/livez", "/readyz", "/rolloutz", "/openapi.json" -> Permission.NONE;
            case "/heartbeat" -> Permission.NODE;
            case "/ui/api/sign-in" -> Permission.NONE;
            case "/ui/api/kv", "/ui/api/watch", "/ui/api/keys", "/ui/api/whoami", "/ui/api/sign-out", "/admin/whoami" ->
                Permission.AUTHENTICATED;
            case "/workers", "/partitions", "/metrics", "/admin/plan", "/ui/api/cluster", "/ui/api/events" ->
                Permission.MONITOR;
            case "/admin/settings", "/admin/controllers", "/admin/salvage" ->
                exchange.method().equals("POST") ? Permission.ADMIN : Permission.MONITOR;
            case "/admin/backup" ->
                Set.of("GET", "HEAD").contains(exchange.method()) ? Permission.MONITOR : Permission.ADMIN;
            default -> files.has(path) ? Permission.NONE : Permission.ADMIN;
        };
    }

    private void route(Exchange exchange) {
        String path = exchange.path();
        switch (path) {
            case "/heartbeat" -> Routes.post(exchange, path, heartbeat::handle);
            case "/health" -> Routes.get(exchange, this::health);
            case "/map" -> Routes.get(exchange, get -> active.activeOnly(get, map::handle));
            case "/workers" -> Routes.get(exchange, get -> active.activeOnly(get, cluster::workers));
            case "/partitions" -> Routes.get(exchange, get -> active.activeOnly(get, cluster::partitions));
            case "/admin/settings" -> active.activeOnly(exchange.route(path), admin::settings);
            case "/admin/controllers" -> active.activeOnly(exchange.route(path), group::handle);
            case "/admin/plan" -> Routes.get(exchange, get -> active.activeOnly(get, maintenance::plan));
            case "/admin/salvage" -> active.activeOnly(exchange.route(path), maintenance::salvage);
            case "/admin/drain" -> Routes.post(exchange, path, post -> active.activeOnly(post, admin::drain));
            case "/admin/forget" -> Routes.post(exchange, path, post -> active.activeOnly(post, admin::forget));
            case "/admin/backup" -> active.activeOnly(exchange.route(path), backup::backup);
            case "/admin/restore" -> Routes.post(exchange, path, post -> active.activeOnly(post, backup::restore));
            case "/admin/access" -> Routes.get(exchange, get -> active.activeOnly(get, access::all));
            case "/admin/tokens" -> Routes.post(exchange, path, post -> active.activeOnly(post, access::newToken));
            case "/admin/whoami" -> Routes.get(exchange, access::whoAmI);
            case "/ui/api/whoami" -> Routes.get(exchange, access::whoAmI);
            case "/ui/api/sign-in" -> Routes.post(exchange, path, post -> active.activeOnly(post, signIn::signIn));
            case "/ui/api/sign-out" -> Routes.post(exchange, path, post -> active.activeOnly(post, signIn::signOut));
            case "/livez" -> Routes.get(exchange, probes::live);
            case "/readyz" -> Routes.get(exchange, probes::ready);
            case "/rolloutz" -> Routes.get(exchange, this::rollout);
            case "/metrics" -> Routes.get(exchange, probes::metrics);
            case "/openapi.json" -> Routes.get(exchange, openApi::handle);
            case "/ui/api/cluster" -> Routes.get(exchange, get -> active.activeOnly(get, document::handle));
            case "/ui/api/events" -> Routes.get(exchange, get -> active.activeOnly(get, maintenance::events));
            case "/ui/api/kv" -> Routes.get(exchange, get -> active.activeOnly(get, uiApi::list));
            case "/ui/api/watch" -> uiWatch.handle(exchange);
            case "/ui/api/keys" -> Routes.get(exchange, get -> active.activeOnly(get, uiKeys::handle));
            default -> routeByPrefix(exchange, path);
        }
    }

    private void rollout(Exchange exchange) {
        probes.ready(exchange, new TreeMap<>(Map.of("metadata log has caught up", controllers.hasCaughtUp())));
    }

    private void routeByPrefix(Exchange exchange, String path) {
        if (path.startsWith(UiKvHandler.KV_PREFIX)) {
            active.activeOnly(exchange, uiApi::kv);
            return;
        }
        if (path.startsWith(AccessHandler.USER_PREFIX)) {
            active.activeOnly(exchange, access::user);
            return;
        }
        if (path.startsWith(AccessHandler.ROLE_PREFIX)) {
            active.activeOnly(exchange, access::role);
            return;
        }
        if (path.startsWith(AccessHandler.TOKEN_PREFIX)) {
            active.activeOnly(exchange, access::token);
            return;
        }
        String file = path.equals("/") ? "/ui/index.html" : path;
        if (files.has(file)) {
            page(exchange.route("/ui"), file);
        } else {
            Routes.notFound(exchange, PATHS);
        }
    }

    private void page(Exchange exchange, String file) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> files.serve(exchange, file);
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD");
        }
    }

    /** A controller that is not active and cannot reach the active one still answers for itself. */
    private void health(Exchange exchange) {
        active.activeOr(exchange, cluster::health, failure -> cluster.health(exchange));
    }
}

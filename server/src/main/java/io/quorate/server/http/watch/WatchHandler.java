package io.quorate.server.http.watch;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.port.WorkerService;
import io.quorate.core.watch.ClusterWatch;
import io.quorate.core.watch.WatchPosition;
import io.quorate.core.watch.WatchScope;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import io.quorate.server.http.exchange.RequestKeys;
import io.quorate.server.http.exchange.Routes;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** {@code /watch}: the changes of the keys that begin with a prefix, as they happen. */
public final class WatchHandler {
    /** The most partitions of one watch: its position has to fit into a header. */
    static final int MAX_PARTITIONS = 1_024;

    /** How long a partition waits for a change before it says that there was none. */
    private static final int WAIT_MILLIS = 10_000;

    public static final List<String> PARAMETERS = List.of("prefix", "from", "values", "duration");
    private static final CharSequence LAST_EVENT_ID = HttpHeaders.createOptimized("Last-Event-ID");

    private final WorkerService service;
    private final HttpSettings settings;
    private final WatchScheduler scheduler;

    public WatchHandler(WorkerService service, HttpSettings settings, WatchScheduler scheduler) {
        this.service = service;
        this.settings = settings;
        this.scheduler = scheduler;
    }

    public void handle(Exchange exchange) {
        exchange.route("/watch");
        if (!exchange.method().equals("GET")) {
            Routes.methodNotAllowed(exchange, "GET");
            return;
        }
        Query query = exchange.query(PARAMETERS);
        Bytes prefix = RequestKeys.prefix(query);
        boolean withValues = query.text("values").isEmpty() || query.flag("values");
        long durationMillis = durationMillis(query);
        WatchScope scope = scope(prefix);
        ClusterWatch watch = new ClusterWatch(scope, prefix, position(exchange, query, scope), WAIT_MILLIS);
        WatchFormat format = WatchFormat.negotiate(exchange.header(HttpHeaders.ACCEPT));
        OpenWatch.Options options =
                new OpenWatch.Options(format, withValues, durationMillis, () -> mayContinue(exchange, prefix));
        scheduler.add(new OpenWatch(service, exchange, watch, options, settings.requestTimeoutMillis(), scheduler));
    }

    private static boolean mayContinue(Exchange exchange, Bytes prefix) {
        boolean allowed = exchange.rights().canRead(prefix);
        if (!allowed) {
            exchange.auditForbidden();
        }
        return allowed;
    }

    /** How long the watch lasts; {@link Record#NEVER} when it has no end. */
    private static long durationMillis(Query query) {
        Optional<String> text = query.text("duration");
        if (text.isEmpty()) {
            return Record.NEVER;
        }
        if (LifetimeText.parse(text.get()).orElse(Lifetime.FOREVER) instanceof Lifetime.For(long millis)) {
            return millis;
        }
        throw ProblemException.badRequest("The duration is a whole number with ms, s, m, h or d, not '"
                + ProblemException.abbreviate(text.get()) + "'. A bare number is in seconds.");
    }

    /** The partitions to watch. Refuses the request when there is no room for a watch of so many. */
    private WatchScope scope(Bytes prefix) {
        int partitions = service.map().partitions();
        Optional<UUID> cluster = service.status().cluster();
        if (partitions == 0 || cluster.isEmpty()) {
            throw ProblemException.withoutMap();
        }
        WatchScope scope = WatchScope.of(cluster.get(), partitions, prefix);
        if (scope.count() > MAX_PARTITIONS) {
            throw ProblemException.badRequest("This cluster has " + scope.count() + " partitions and at most "
                    + MAX_PARTITIONS + " can be watched at once: watch keys that share a tag, with a prefix such as"
                    + " {tag}.");
        }
        if (!scheduler.hasCapacityFor(scope.count())) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This worker has " + scheduler.size()
                            + " watches, which is as many as it can: ask another worker.");
        }
        return scope;
    }

    /** Where the watch goes on. A browser that connects again sends the id of the last event that it got. */
    private static Optional<WatchPosition> position(Exchange exchange, Query query, WatchScope scope) {
        Optional<String> text = Optional.ofNullable(exchange.header(LAST_EVENT_ID))
                .filter(id -> !id.isEmpty())
                .or(() -> query.text("from"));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        WatchPosition position = WatchPosition.parse(text.get())
                .orElseThrow(() -> ProblemException.badRequest(
                        "The position is not one that was given out by a watch: take it whole, as it was."));
        if (!Objects.equals(position.scope().cluster(), scope.cluster())) {
            throw ProblemException.of(
                    Problem.POSITION_GONE,
                    "The position is of another cluster, such as the one that this one was restored from: read the keys"
                            + " again, and begin a watch without a position.");
        }
        if (!position.scope().equals(scope)) {
            throw ProblemException.badRequest(
                    "The position is of a watch of other partitions: go on with the prefix that it was given out for.");
        }
        return Optional.of(position);
    }
}

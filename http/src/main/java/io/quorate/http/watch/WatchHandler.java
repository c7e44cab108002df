package io.quorate.http.watch;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.port.WorkerService;
import io.quorate.core.watch.ClusterWatch;
import io.quorate.core.watch.WatchPosition;
import io.quorate.core.watch.WatchScope;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** {@code /watch}: streams the changes to keys with a prefix. */
public final class WatchHandler {
    /** The partition limit of one watch, because its position must fit into a header. */
    static final int MAX_PARTITIONS = 1_024;

    /** The long-poll timeout of a partition. */
    private static final int WAIT_MILLIS = 10_000;

    private static final List<String> PARAMETERS = List.of(RequestKeys.DB, "prefix", "from", "values", "duration");
    private static final CharSequence LAST_EVENT_ID = HttpHeaders.createOptimized("Last-Event-ID");

    private final WatchScheduler scheduler;

    public WatchHandler(WatchScheduler scheduler) {
        this.scheduler = scheduler;
    }

    public void handle(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        RequestKeys keys = calls.keys(PARAMETERS);
        Query query = keys.query();
        KeyPrefix prefix = keys.prefixOrAll();
        if (keys.isAll()) {
            calls.authorize("watch", prefix);
        }
        boolean withValues = query.text("values").isEmpty() || query.flag("values");
        long durationMillis = query.millis("duration", Long.MAX_VALUE, "ms, s (default), m, h or d", Record.NEVER);
        WatchScope scope = scope(calls.service(), prefix.stored());
        // A leader of release 0.6.0 also sends the changes of other databases, which the stream drops.
        Bytes sent = calls.service().level() > FeatureLevel.V0_6 ? prefix.encode() : prefix.stored();
        ClusterWatch watch = new ClusterWatch(scope, sent, position(exchange, query, scope), WAIT_MILLIS);
        WatchFormat format = WatchFormat.negotiate(exchange.header(HttpHeaders.ACCEPT));
        WatchStream.Options options = new WatchStream.Options(keys, prefix, format, withValues, durationMillis);
        scheduler.add(new WatchStream(calls, watch, options, scheduler));
    }

    /** Returns the partitions to watch, or rejects the request if they would exceed a limit. */
    private WatchScope scope(WorkerService service, Bytes prefix) {
        int partitions = service.map().partitions();
        Optional<UUID> cluster = service.status().cluster();
        if (partitions == 0 || cluster.isEmpty()) {
            throw ProblemException.withoutMap();
        }
        WatchScope scope = WatchScope.of(cluster.get(), service.map().partitioning(), prefix);
        if (scope.count() > MAX_PARTITIONS) {
            throw ProblemException.badRequest(
                    "This cluster has " + scope.count() + " partitions, but a watch can cover at most " + MAX_PARTITIONS
                            + ". Use a prefix with a hash tag, such as {tag}.");
        }
        if (!scheduler.hasCapacityFor(scope.count())) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This worker is at capacity with " + scheduler.size() + " watches. Try another worker.");
        }
        return scope;
    }

    /** Returns the position from which to resume. A reconnecting browser sends it as Last-Event-ID. */
    private static Optional<WatchPosition> position(Exchange exchange, Query query, WatchScope scope) {
        Optional<String> text = Optional.ofNullable(exchange.header(LAST_EVENT_ID))
                .filter(id -> !id.isEmpty())
                .or(() -> query.text("from"));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        WatchPosition position = WatchPosition.parse(text.get())
                .orElseThrow(() -> ProblemException.badRequest(
                        "Invalid position. Pass the complete position from an earlier watch, unmodified."));
        if (!Objects.equals(position.scope().cluster(), scope.cluster())) {
            throw ProblemException.of(
                    Problem.POSITION_GONE,
                    "The position belongs to another cluster, such as the one from which this cluster"
                            + " was restored. Read the keys again and start a watch without a position.");
        }
        if (!position.scope().equals(scope)) {
            throw ProblemException.badRequest(
                    "The position belongs to a watch of other partitions. Resume with the original database and prefix.");
        }
        return Optional.of(position);
    }
}

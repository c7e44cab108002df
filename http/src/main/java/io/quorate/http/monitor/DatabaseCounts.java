package io.quorate.http.monitor;

import io.quorate.core.key.Database;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The body of a worker's {@code /counts}: what the Redis databases of the whole cluster hold.
 *
 * @param known false if some partition could not be counted
 * @param databases by their codes
 */
public record DatabaseCounts(boolean known, List<Size> databases) {
    public static final DatabaseCounts UNKNOWN = new DatabaseCounts(false, List.of());

    private static final long TIMEOUT_MILLIS = 1_500;

    public record Size(int database, long keys, long bytes) {
        private Size plus(Size other) {
            return new Size(database, keys + other.keys, bytes + other.bytes);
        }
    }

    public static void respond(Exchange exchange, WorkerService service) {
        exchange.query(List.of());
        service.countDatabases(exchange.guarded(
                counts -> exchange.respond(counts.map(DatabaseCounts::sum).orElse(UNKNOWN))));
    }

    private static DatabaseCounts sum(List<KeyCounts> ofPartitions) {
        Map<Integer, Size> sums = new TreeMap<>();
        ofPartitions.forEach(each -> sums.merge(
                each.database().code(), new Size(each.database().code(), each.keys(), each.bytes()), Size::plus));
        return new DatabaseCounts(true, List.copyOf(sums.values()));
    }

    /** Asks a healthy worker. Active controller only. */
    public static void fetch(ControllerService service, NodeHttpClient upstream, Consumer<DatabaseCounts> callback) {
        if (service.map().routes().isEmpty()) {
            callback.accept(sum(List.of()));
            return;
        }
        service.workers().stream()
                .filter(worker -> worker.status() == ControllerService.WorkerView.Status.UP
                        && worker.degraded().isEmpty())
                .findFirst()
                .ifPresentOrElse(
                        worker -> upstream.send(
                                NodeHttpClient.Request.get(
                                        worker.address().http(), "/counts", Map.of(), TIMEOUT_MILLIS),
                                result -> callback.accept(
                                        result.read(DatabaseCounts.class).orElse(UNKNOWN))),
                        () -> callback.accept(UNKNOWN));
    }

    /** Returns empty if the counts are unknown. */
    public Optional<Size> of(Database database) {
        return known
                ? databases.stream()
                        .filter(each -> each.database() == database.code())
                        .findFirst()
                        .or(() -> Optional.of(new Size(database.code(), 0, 0)))
                : Optional.empty();
    }
}

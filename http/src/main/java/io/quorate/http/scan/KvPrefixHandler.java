package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Databases;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.CountRequests;
import io.quorate.core.scan.CountScan;
import io.quorate.core.scan.DatabaseFilter;
import io.quorate.core.scan.Delimiters;
import io.quorate.core.scan.MergedScan;
import io.quorate.core.scan.OmittedValues;
import io.quorate.core.scan.PartitionScans;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.kv.Representations;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** {@code /kv}: lists, counts or deletes keys by prefix across the whole cluster. */
public final class KvPrefixHandler {
    /** The maximum number of concurrent cluster-wide scans. */
    private static final int MAX_SCANS = 4;

    /** The same for listings of one partition, which need little memory. Each request for a lock makes one. */
    private static final int MAX_TAGGED_LISTINGS = 32;

    /** The parameter that limits a listing or a count to the keys that a deletion of the prefix removes. */
    private static final String ONE_DATABASE = "oneDatabase";

    public static final List<String> LIST_PARAMETERS =
            List.of("prefix", "limit", "cursor", "values", "count", "delimiters", ONE_DATABASE);
    public static final List<String> DELETE_PARAMETERS = List.of("prefix", "limit", "cursor", "confirm");
    /** The preference for a count that scans nothing, but may include expired keys. */
    public static final String APPROXIMATE = "approximate";

    private static final String LINEARIZABLE = "linearizable";
    private static final int DEFAULT_LIMIT = 1_000;

    private final WorkerService service;
    private final HttpSettings settings;
    private int inFlight;
    private int taggedListings;

    public KvPrefixHandler(WorkerService service, HttpSettings settings) {
        this.service = service;
        this.settings = settings;
    }

    public void list(Exchange exchange) {
        Query query = exchange.query(LIST_PARAMETERS);
        boolean withValues = query.flag("values");
        if (query.flag("count")) {
            count(exchange, query);
        } else {
            page(exchange, query, withValues);
        }
    }

    private void page(Exchange exchange, Query query, boolean withValues) {
        Bytes prefix = RequestKeys.prefix(query);
        Cursors.Snapshot cursor = Cursors.Snapshot.of(query.text("cursor"));
        Supplier<MergedScan> scans = scans(
                query, cursor.position(), withValues ? ScanDetail.VALUES : ScanDetail.KEYS, query.flag(ONE_DATABASE));
        if (!cursor.id().isEmpty()) {
            pageOfSnapshot(exchange, query, cursor, scans);
            return;
        }
        int partitions = service.map().partitions();
        boolean isTagged = partitions > 0 && taggedListings < MAX_TAGGED_LISTINGS && Partitioning.hasHashTag(prefix);
        if (!isTagged) {
            admitScan();
        }
        IntConsumer count = isTagged ? change -> taggedListings += change : change -> inFlight += change;
        count.accept(1);
        long timeoutMillis = settings.requestTimeoutMillis();
        var page = new AtomicPage(calls(exchange), service.map().partitioning(), prefix, scans, scan -> {
            count.accept(-1);
            respond(exchange, query, cursor, scan);
        });
        page.start(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    private void pageOfSnapshot(Exchange exchange, Query query, Cursors.Snapshot cursor, Supplier<MergedScan> scans) {
        Bytes prefix = RequestKeys.prefix(query);
        if (!exchange.permissions().canRead(prefix)) {
            throw ProblemException.of(settings.access().deny(exchange.caller(), "list " + prefix));
        }
        if (!query.flag("values")) {
            throw ProblemException.badRequest("A snapshot requires values=true.");
        }
        if (settings.access().auditsAllRequests()) {
            settings.access().audit("asked", exchange.caller(), "list " + prefix, "served");
        }
        Partitioning partitioning = admitScan();
        if (cursor.isNew()) {
            long timeoutMillis = settings.requestTimeoutMillis();
            inFlight++;
            new AtomicSnapshot(calls(exchange), partitioning).take(prefix, timeoutMillis, (taken, scan) -> {
                inFlight--;
                respond(exchange, query, taken, scan);
            });
            return;
        }
        MergedScan scan = scans.get();
        run(
                exchange,
                scan,
                request -> cursor.request(request, partitioning.partitions()),
                () -> respond(exchange, query, cursor, scan));
    }

    private void count(Exchange exchange, Query query) {
        if (Stream.of("limit", "cursor", "delimiters")
                .anyMatch(name -> query.text(name).isPresent())) {
            throw ProblemException.badRequest("count=true cannot be combined with limit, cursor or delimiters.");
        }
        Bytes prefix = RequestKeys.prefix(query);
        if (query.flag(ONE_DATABASE)) {
            scannedCount(
                    exchange,
                    new CountScan(
                            admitScan(), prefix, ScanDetail.KEYS, new DatabaseFilter(new KeyPrefix(prefix, false))));
        } else if (String.valueOf(exchange.header("Prefer")).contains(APPROXIMATE)
                && prefix.equals(Databases.prefix(Databases.of(prefix)))
                && service.map().partitions() > 0) {
            maintainedCount(exchange, prefix);
        } else {
            scannedCount(exchange, new CountScan(admitScan(), prefix));
        }
    }

    /** Counts the whole cluster or a Redis database. HTTP shows a marker as a key. */
    private void maintainedCount(Exchange exchange, Bytes prefix) {
        List<ClientRequest.Count> requests = new ArrayList<>();
        for (int partition : PartitionScans.partitionsWith(prefix, service.map().partitioning())) {
            requests.add(new ClientRequest.Count(partition, Databases.of(prefix), false));
        }
        CountRequests.send(requests, calls(exchange)::send, replies -> {
            throwIfFailed(replies.failure());
            if (replies.counts().isEmpty()) {
                scannedCount(exchange, new CountScan(admitScan(), prefix));
                return;
            }
            long keys = replies.counts().get().stream()
                    .mapToLong(each -> each.keys() + (each.isMarked() ? 1 : 0))
                    .sum();
            exchange.json(200, json -> json.writeNumberProperty("count", keys));
        });
    }

    private void scannedCount(Exchange exchange, CountScan scan) {
        run(exchange, scan, ClientRequest.Scan::new, () -> {
            throwIfFailed(scan.failure());
            exchange.with(KvHeaders.CONSISTENCY, LINEARIZABLE)
                    .json(200, json -> json.writeNumberProperty("count", scan.count()));
        });
    }

    private Supplier<MergedScan> scans(Query query, Optional<String> cursor, ScanDetail detail, boolean inOneDatabase) {
        Bytes prefix = RequestKeys.prefix(query);
        int limit = query.number("limit", 1, ScanRequest.MAX_LIMIT, DEFAULT_LIMIT);
        Bytes from = Cursors.next(cursor);
        Delimiters delimiters = delimiters(query);
        UnaryOperator<ScanOutcome.Page> filter =
                inOneDatabase ? new DatabaseFilter(new KeyPrefix(prefix, false)) : UnaryOperator.identity();
        return () -> new MergedScan(service.map().partitioning(), prefix, from, limit, detail, delimiters, filter);
    }

    private static Delimiters delimiters(Query query) {
        String characters = query.text("delimiters").orElse("");
        if (!characters.matches("[ -~]{0,8}")) {
            throw ProblemException.badRequest("delimiters must be at most 8 printable ASCII characters, such as ':/'.");
        }
        return new Delimiters(characters);
    }

    private static void respond(Exchange exchange, Query query, Cursors.Snapshot cursor, MergedScan scan) {
        boolean withValues = query.flag("values");
        if (scan.records().isEmpty()) {
            throwIfFailed(scan.failure());
        }
        Delimiters delimiters = delimiters(query);
        Bytes prefix = RequestKeys.prefix(query);
        List<KeyedRecord> items = new ArrayList<>();
        List<Bytes> groups = new ArrayList<>();
        scan.records()
                .forEach(each ->
                        delimiters.group(prefix, each.key()).ifPresentOrElse(groups::add, () -> items.add(each)));
        exchange.with(KvHeaders.CONSISTENCY, LINEARIZABLE).json(200, json -> {
            ResponseJson.objects(json, "items", items, each -> write(json, each, withValues));
            if (!delimiters.equals(Delimiters.NONE)) {
                ResponseJson.objects(json, "prefixes", groups, group -> ResponseJson.bytes(json, "prefix", group));
            }
            json.writeNumberProperty("count", items.size());
            (cursor.isNew() ? Optional.of("") : scan.next().map(Cursors::ofNext))
                    .ifPresent(next -> json.writeStringProperty("cursor", cursor.at(next)));
        });
    }

    private static void write(JsonGenerator json, KeyedRecord each, boolean withValue) {
        if (withValue) {
            Representations.writeRecord(json, each.key(), each.record());
        } else {
            ResponseJson.bytes(json, "key", each.key());
            Representations.writeVersion(json, each.record());
            Representations.writeSummary(json, each.record().value());
            OmittedValues.size(each.record().value()).ifPresent(size -> json.writeNumberProperty("size", size));
            if (each.record().value().isDocument()) {
                json.writeStringProperty("contentType", Value.DOCUMENT);
            }
        }
    }

    public void delete(Exchange exchange) {
        Query query = exchange.query(DELETE_PARAMETERS);
        if (!query.text("confirm").equals(Optional.of("yes"))) {
            throw ProblemException.badRequest(
                    "This request deletes every key with the prefix. Add confirm=yes to proceed. Nothing"
                            + " was deleted.");
        }
        Supplier<MergedScan> scans = scans(query, query.text("cursor"), ScanDetail.KEYS, true);
        admitScan();
        MergedScan scan = scans.get();
        run(
                exchange,
                scan,
                ClientRequest.Scan::new,
                () -> deleteAll(exchange, Cursors.next(query.text("cursor")), scan));
    }

    private void deleteAll(Exchange exchange, Bytes from, MergedScan scan) {
        if (!exchange.isOpen()) {
            return;
        }
        if (scan.records().isEmpty() && scan.failure().isPresent()) {
            exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
            throwIfFailed(scan.failure());
        }
        inFlight++;
        new PrefixDeletion(calls(exchange), from, scan.records(), scan.next(), () -> inFlight--).advance();
    }

    private void run(
            Exchange exchange, PartitionScans scans, Function<ScanRequest, ClientRequest> requests, Runnable onEnd) {
        inFlight++;
        new ScanDriver(calls(exchange), scans, requests, () -> {
                    inFlight--;
                    onEnd.run();
                })
                .advance();
    }

    /** Returns the partitioning. Rejects the request if it is unknown or too many scans are in flight. */
    private Partitioning admitScan() {
        Partitioning partitioning = WorkerCalls.partitioning(service);
        if (inFlight >= MAX_SCANS) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This worker is already running " + MAX_SCANS + " cluster-wide scans. Retry later.");
        }
        return partitioning;
    }

    private WorkerCalls calls(Exchange exchange) {
        return new WorkerCalls(service, settings, exchange);
    }

    private static void throwIfFailed(Optional<ScanOutcome.NotServed> failure) {
        if (failure.isPresent()) {
            throw ProblemException.of(failure.get().problem(), failure.get().detail());
        }
    }
}

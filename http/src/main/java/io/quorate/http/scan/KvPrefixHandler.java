package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.CountRequests;
import io.quorate.core.scan.CountScan;
import io.quorate.core.scan.DatabaseFilter;
import io.quorate.core.scan.Delimiters;
import io.quorate.core.scan.MergedScan;
import io.quorate.core.scan.OmittedValues;
import io.quorate.core.scan.PartitionScans;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** {@code /kv}: lists, counts or deletes keys by prefix in a database, or lists and counts those of all. */
public final class KvPrefixHandler {
    /** The maximum number of concurrent cluster-wide scans. */
    private static final int MAX_SCANS = 4;

    /** The same for listings of one partition, which need little memory. Each request for a lock makes one. */
    private static final int MAX_TAGGED_LISTINGS = 32;

    private static final List<String> LIST_PARAMETERS =
            List.of(RequestKeys.DB, "prefix", "limit", "cursor", "values", "count", "delimiters");

    private static final List<String> DELETE_PARAMETERS =
            List.of(RequestKeys.DB, "prefix", "limit", "cursor", "confirm");

    /** The preference for a count that scans nothing, but may include expired keys. */
    public static final String APPROXIMATE = "approximate";

    private static final String LINEARIZABLE = "linearizable";
    private static final int DEFAULT_LIMIT = 1_000;
    private static final ScanOutcome ABANDONED = new ScanOutcome.NotServed(Problem.DEADLINE, "the client has gone");

    private int inFlight;
    private int taggedListings;

    /** A request, and the keys that it selects. */
    private record Request(WorkerCalls calls, RequestKeys keys, KeyPrefix prefix) {
        Exchange exchange() {
            return calls.exchange();
        }

        Query query() {
            return keys.query();
        }

        /** Adds a hint if nothing was found from the first key on. */
        void respond(boolean isEmpty, Consumer<JsonGenerator> members) {
            boolean isWanted =
                    isEmpty && keys.isDefault() && query().text("cursor").isEmpty();
            new DatabaseHints(calls, isWanted)
                    .ofPrefix(
                            prefix,
                            hint -> exchange().json(200, json -> {
                                members.accept(json);
                                hint.ifPresent(text -> json.writeStringProperty("hint", text));
                            }));
        }
    }

    public void list(WorkerCalls calls) {
        RequestKeys keys = calls.keys(LIST_PARAMETERS);
        Request request = new Request(calls, keys, keys.prefixOrAll());
        boolean withValues = keys.query().flag("values");
        Cursors.Snapshot cursor = Cursors.Snapshot.of(keys.query().text("cursor"));
        // The worker checks a scan only against the database of its prefix, and a read of a snapshot not at all.
        if (keys.isAll() || !cursor.id().isEmpty()) {
            calls.authorize("list", request.prefix());
        }
        if (keys.query().flag("count")) {
            count(request);
            return;
        }
        Supplier<MergedScan> scans =
                scans(request, cursor.position(), withValues ? ScanDetail.VALUES : ScanDetail.KEYS);
        if (cursor.id().isEmpty()) {
            page(request, cursor, scans);
        } else {
            pageOfSnapshot(request, cursor, scans);
        }
    }

    private void page(Request request, Cursors.Snapshot cursor, Supplier<MergedScan> scans) {
        WorkerCalls calls = request.calls();
        Bytes prefix = request.prefix().stored();
        Runnable release =
                Partitioning.hasHashTag(prefix) && taggedListings < MAX_TAGGED_LISTINGS ? admitTagged() : admit();
        var page = new AtomicPage(calls, calls.partitioning(), prefix, scans, scan -> {
            release.run();
            respond(request, cursor, scan);
        });
        page.start(TimeUnit.MILLISECONDS.toNanos(calls.settings().requestTimeoutMillis()));
    }

    private void pageOfSnapshot(Request request, Cursors.Snapshot cursor, Supplier<MergedScan> scans) {
        WorkerCalls calls = request.calls();
        if (!request.query().flag("values")) {
            throw ProblemException.badRequest("A snapshot requires values=true.");
        }
        MergedScan scan = scans.get();
        Runnable release = admit();
        BiConsumer<Cursors.Snapshot, MergedScan> respond = (snapshot, result) -> {
            release.run();
            respond(request, snapshot, result);
        };
        if (cursor.isNew()) {
            new AtomicSnapshot(calls, calls.partitioning())
                    .take(request.prefix().stored(), calls.settings().requestTimeoutMillis(), respond);
        } else {
            run(
                    calls,
                    scan,
                    part -> cursor.request(part, calls.partitioning().partitions()),
                    () -> respond.accept(cursor, scan));
        }
    }

    public void largest(WorkerCalls calls) {
        KeyPrefix scope = calls.keys(List.of(RequestKeys.DB, "prefix")).prefixOrAll();
        calls.authorize("list", scope);
        var _ = calls.partitioning();
        new LargestScan(calls, scope, (scan, then) -> run(calls, scan, ClientRequest.Scan::new, then), admit())
                .scan(Bytes.EMPTY);
    }

    private void count(Request request) {
        if (Stream.of("limit", "cursor", "delimiters")
                .anyMatch(name -> request.query().text(name).isPresent())) {
            throw ProblemException.badRequest("count=true cannot be combined with limit, cursor or delimiters.");
        }
        if (request.exchange().prefers(APPROXIMATE) && request.prefix().name().isEmpty()) {
            maintainedCount(request);
        } else {
            scannedCount(request);
        }
    }

    private void maintainedCount(Request request) {
        KeyPrefix prefix = request.prefix();
        List<ClientRequest.Count> requests = new ArrayList<>();
        for (int partition :
                PartitionScans.partitionsWith(prefix.stored(), request.calls().partitioning())) {
            requests.add(new ClientRequest.Count(partition, prefix.database(), false));
        }
        CountRequests.send(requests, request.calls()::send, replies -> {
            throwIfFailed(replies.failure());
            if (replies.counts().isEmpty()) {
                scannedCount(request);
                return;
            }
            long keys = replies.counts().get().stream()
                    .filter(each -> prefix.covers(KeyPrefix.of(each.database())))
                    .mapToLong(each -> each.keys())
                    .sum();
            request.respond(keys == 0, json -> json.writeNumberProperty("count", keys));
        });
    }

    private void scannedCount(Request request) {
        KeyPrefix prefix = request.prefix();
        var scan = new CountScan(
                request.calls().partitioning(),
                prefix.stored(),
                DatabaseFilter.detailToCount(request.calls().service().level()),
                new DatabaseFilter(prefix));
        Runnable release = admit();
        run(request.calls(), scan, ClientRequest.Scan::new, () -> {
            release.run();
            throwIfFailed(scan.failure());
            request.exchange().with(KvHeaders.CONSISTENCY, LINEARIZABLE);
            request.respond(scan.count() == 0, json -> json.writeNumberProperty("count", scan.count()));
        });
    }

    private static Supplier<MergedScan> scans(Request request, Optional<String> cursor, ScanDetail detail) {
        KeyPrefix prefix = request.prefix();
        int limit = request.query().number("limit", 1, ScanRequest.MAX_LIMIT, DEFAULT_LIMIT);
        Bytes from = Cursors.next(cursor);
        Delimiters delimiters = delimiters(request.query());
        Partitioning partitioning = request.calls().partitioning();
        return () -> new MergedScan(
                partitioning, prefix.stored(), from, limit, detail, delimiters, new DatabaseFilter(prefix));
    }

    private static Delimiters delimiters(Query query) {
        String characters = query.text("delimiters").orElse("");
        if (!characters.matches("[ -~]{0,8}")) {
            throw ProblemException.badRequest("delimiters must be at most 8 printable ASCII characters, such as ':/'.");
        }
        return new Delimiters(characters);
    }

    private static void respond(Request request, Cursors.Snapshot cursor, MergedScan scan) {
        boolean withValues = request.query().flag("values");
        if (scan.records().isEmpty()) {
            throwIfFailed(scan.failure());
        }
        Delimiters delimiters = delimiters(request.query());
        Bytes prefix = request.prefix().name();
        List<KeyedRecord> items = new ArrayList<>();
        List<Bytes> groups = new ArrayList<>();
        for (KeyedRecord each : scan.records()) {
            delimiters
                    .group(prefix, Database.of(each.key()).name(each.key()))
                    .ifPresentOrElse(groups::add, () -> items.add(each));
        }
        request.exchange().with(KvHeaders.CONSISTENCY, LINEARIZABLE);
        request.respond(scan.records().isEmpty(), json -> {
            ResponseJson.objects(json, "items", items, each -> {
                request.keys().writeDatabase(json, each.key());
                write(json, each, withValues);
            });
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
            ResponseJson.key(json, each.key());
            Representations.writeVersion(json, each.record());
            Representations.writeSummary(json, each.record().value());
            OmittedValues.size(each.record().value()).ifPresent(size -> json.writeNumberProperty("size", size));
            if (each.record().value().isDocument()) {
                json.writeStringProperty("contentType", Value.DOCUMENT);
            }
        }
    }

    public void delete(WorkerCalls calls) {
        RequestKeys keys = calls.keys(DELETE_PARAMETERS);
        Request request = new Request(calls, keys, keys.prefix());
        Query query = keys.query();
        if (!query.text("confirm").equals(Optional.of("yes"))) {
            throw ProblemException.badRequest(
                    "This request deletes every key with the prefix. Add confirm=yes to proceed. Nothing"
                            + " was deleted.");
        }
        MergedScan scan = scans(request, query.text("cursor"), ScanDetail.KEYS).get();
        Runnable release = admit();
        run(calls, scan, ClientRequest.Scan::new, () -> {
            Optional<ScanOutcome.NotServed> failure =
                    scan.failure().filter(_ -> scan.records().isEmpty() || calls.isAbandoned());
            if (failure.isPresent()) {
                release.run();
                calls.exchange().with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
                throwIfFailed(failure);
            }
            var deletion = new PrefixDeletion(calls);
            deletion.run(scan.records(), () -> {
                release.run();
                deletion.respond(
                        Cursors.next(query.text("cursor")),
                        scan.next(),
                        members -> request.respond(scan.records().isEmpty(), members));
            });
        });
    }

    /** Issues the scans of partitions until their result is complete, one fails or the client disconnects. */
    private static void run(
            WorkerCalls calls, PartitionScans scans, Function<ScanRequest, ClientRequest> requests, Runnable onEnd) {
        scans.run(
                (request, answer) -> calls.send(
                        requests.apply(request),
                        reply -> answer.accept(calls.isAbandoned() ? ABANDONED : Cursors.Snapshot.page(reply))),
                onEnd);
    }

    /** Counts a scan until the returned step runs, or rejects the request. */
    private Runnable admit() {
        if (inFlight >= MAX_SCANS) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This worker is already running " + MAX_SCANS + " cluster-wide scans. Retry later.");
        }
        inFlight++;
        return () -> inFlight--;
    }

    private Runnable admitTagged() {
        taggedListings++;
        return () -> taggedListings--;
    }

    private static void throwIfFailed(Optional<ScanOutcome.NotServed> failure) {
        if (failure.isPresent()) {
            throw ProblemException.of(failure.get().problem(), failure.get().detail());
        }
    }
}

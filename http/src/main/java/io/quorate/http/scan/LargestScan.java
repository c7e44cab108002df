package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanDetail;
import io.quorate.api.Value;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.DatabaseFilter;
import io.quorate.core.scan.Delimiters;
import io.quorate.core.scan.MergedScan;
import io.quorate.core.scan.OmittedValues;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Finds the largest keys and prefixes. It reads one page of names and sizes at a time, as a listing does, and asks the leaders
 * for the sizes of that page's collections. Confined to the event loop.
 */
final class LargestScan {
    private static final int PAGE_KEYS = 500;

    /** A leader samples up to 16 pages of each. */
    private static final int BATCH_KEYS = 32;

    private static final int MAX_ITEMS = 20;

    /** Less than the time for which a controller and the command line wait. */
    private static final long MAX_NANOS = 100_000 * Now.NANOS_PER_MILLI;

    private static final Delimiters DELIMITERS = new Delimiters(":/");
    private static final Bytes MEMORY = Bytes.utf8("MEMORY");
    private static final Bytes USAGE = Bytes.utf8("USAGE");

    private record Found(Bytes stored, Optional<String> type, long keys, long bytes) {}

    private record Target(int partition, Database database) {}

    private final WorkerCalls calls;
    private final KeyPrefix scope;
    private final BiConsumer<MergedScan, Runnable> scanner;
    private final Runnable onEnd;
    private final long startNanos = System.nanoTime();
    private final Queue<Found> keys = new PriorityQueue<>(Comparator.comparingLong(Found::bytes));
    private final Queue<Found> prefixes = new PriorityQueue<>(Comparator.comparingLong(Found::bytes));

    /** The keys come in order, so those of a prefix follow each other. */
    private Optional<Found> group = Optional.empty();

    private long scannedKeys;
    private long scannedBytes;

    /**
     * @param scanner runs a scan, and then a step
     * @param onEnd runs before the response
     */
    LargestScan(WorkerCalls calls, KeyPrefix scope, BiConsumer<MergedScan, Runnable> scanner, Runnable onEnd) {
        this.calls = calls;
        this.scope = scope;
        this.scanner = scanner;
        this.onEnd = onEnd;
    }

    void scan(Bytes from) {
        var page = new MergedScan(
                calls.partitioning(),
                scope.stored(),
                from,
                PAGE_KEYS,
                ScanDetail.KEYS,
                Delimiters.NONE,
                new DatabaseFilter(scope));
        scanner.accept(page, () -> {
            page.failure().ifPresent(failure -> fail(failure.problem(), failure.detail()));
            Map<Target, List<Bytes>> collections = new HashMap<>();
            Partitioning partitioning = calls.partitioning();
            for (KeyedRecord each : page.records()) {
                if (OmittedValues.size(each.record().value()).isEmpty()) {
                    collections
                            .computeIfAbsent(
                                    new Target(partitioning.of(each.key()), Database.of(each.key())),
                                    _ -> new ArrayList<>())
                            .add(each.key());
                }
            }
            Deque<List<Bytes>> batches = collections.values().stream()
                    .flatMap(all -> all.stream().gather(Gatherers.windowFixed(BATCH_KEYS)))
                    .collect(Collectors.toCollection(ArrayDeque::new));
            measure(batches, new HashMap<>(), page);
        });
    }

    private void measure(Deque<List<Bytes>> batches, Map<Bytes, Long> sizes, MergedScan page) {
        if (batches.isEmpty()) {
            page.records().forEach(each -> add(each, sizes));
            if (page.next().isPresent() && System.nanoTime() - startNanos < MAX_NANOS) {
                scan(page.next().get());
            } else {
                respond(page.next().isEmpty());
            }
            return;
        }
        List<Bytes> batch = batches.removeFirst();
        Database database = Database.of(batch.getFirst());
        List<AtomicCommand> commands = batch.stream()
                .<AtomicCommand>map(key -> new Arguments(List.of(MEMORY, USAGE, database.name(key))))
                .toList();
        Partitioning partitioning = calls.partitioning();
        var request = new RedisBatch(
                partitioning.of(batch.getFirst()),
                partitioning.partitions(),
                database,
                calls.settings().maxValueBytes(),
                false,
                commands);
        calls.send(new ClientRequest.Redis(request), reply -> {
            if (!(reply instanceof ClientReply.Executed(RedisOutcome.Done done))) {
                fail(Problem.DEADLINE, "A leader did not report the sizes of its keys. Try again.");
                return;
            }
            for (int at = 0; at < done.replies().size(); at++) {
                switch (done.replies().get(at)) {
                    case Reply.Int(long bytes) -> sizes.put(batch.get(at), bytes);
                    case Reply.ErrorReply(String error) ->
                        fail(Problem.DEADLINE, "A key could not be measured: " + error);
                    default -> {}
                }
            }
            // A leader may run only the first commands of a batch.
            if (done.replies().size() < batch.size()) {
                batches.addFirst(batch.subList(done.replies().size(), batch.size()));
            }
            measure(batches, sizes, page);
        });
    }

    private void fail(Problem problem, String detail) {
        onEnd.run();
        throw ProblemException.of(problem, detail);
    }

    /** A collection without a size has been deleted meanwhile. */
    private void add(KeyedRecord each, Map<Bytes, Long> sizes) {
        Database database = Database.of(each.key());
        Bytes name = database.name(each.key());
        Value value = each.record().value();
        long bytes = OmittedValues.size(value)
                .map(size -> (long) CompactSize.KEY_BYTES + name.length() + size)
                .orElse(sizes.getOrDefault(each.key(), 0L));
        String type = CollectionSummary.of(value)
                .map(CollectionSummary::type)
                .orElse(value.isDocument() ? CollectionSummary.DOCUMENT : "string");
        scannedKeys++;
        scannedBytes += bytes;
        keep(keys, new Found(each.key(), Optional.of(type), 1, bytes));
        DELIMITERS.group(scope.name(), name).map(database::storedPrefix).ifPresent(prefix -> {
            Optional<Found> same = group.filter(open -> open.stored().equals(prefix));
            if (same.isEmpty()) {
                group.ifPresent(closed -> keep(prefixes, closed));
            }
            group = Optional.of(new Found(
                    prefix,
                    Optional.empty(),
                    1 + same.map(Found::keys).orElse(0L),
                    bytes + same.map(Found::bytes).orElse(0L)));
        });
    }

    private static void keep(Queue<Found> largest, Found found) {
        if (largest.size() < MAX_ITEMS || found.bytes() > largest.element().bytes()) {
            largest.add(found);
        }
        if (largest.size() > MAX_ITEMS) {
            largest.remove();
        }
    }

    private void respond(boolean isComplete) {
        onEnd.run();
        group.ifPresent(closed -> keep(prefixes, closed));
        calls.exchange().respond(new Largest(items(keys), items(prefixes), scannedKeys, scannedBytes, isComplete));
    }

    private List<Largest.Item> items(Queue<Found> largest) {
        return largest.stream()
                .sorted(Comparator.comparingLong(Found::bytes).reversed())
                .map(found -> {
                    Database database = Database.of(found.stored());
                    Bytes name = HotKeys.shortened(database.name(found.stored()));
                    return new Largest.Item(
                            calls.numbering().number(database),
                            name.asUtf8(),
                            Optional.of(Base64.getEncoder().encodeToString(name.toArray()))
                                    .filter(_ -> name.asUtf8().isEmpty()),
                            found.type(),
                            found.keys(),
                            found.bytes());
                })
                .toList();
    }
}

package io.quorate.simulation.copy;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.json.ElementJson;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.TransferCommands;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a database or its whole partition from a snapshot, page by page and through any workers. */
public final class Exports extends DatabaseClient {
    private static final double SHARE = 0.01;
    private static final long IDLE_MILLIS = 2_000;
    private static final long MAX_PAUSE_MICROS = 200_000;
    private static final int MAX_PAGE_KEYS = 16;

    /** How often the elements of a listed collection are also read by themselves. */
    private static final double COLLECTION_READS = 0.3;

    private int lastId;
    private int running;

    public Exports(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.EXPORT_SNAPSHOTS);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        new Export(false).start();
    }

    @Override
    public void awaitEnd() {
        if (lastId == 0) {
            return;
        }
        new Export(true).start();
        if (!await(() -> running == 0 && cluster.workers.stream().noneMatch(SimulatedWorker::keepsSnapshots))) {
            throw violation(Invariant.EXPORT_IS_ONE_STATE, "without faults, a snapshot is never released");
        }
    }

    private final class Export {
        private final String id = "export-" + ++lastId;
        private final Bytes prefix = time.any(List.of(Bytes.EMPTY, DATABASE.prefix(), neighbor.prefix()));
        private final long startIndex = log.last();
        private final long startTerm = term();
        private final boolean faultFree;

        /** The state of the first page. */
        private Revision state = Revision.NONE;

        /** The keys of that state that no page has had yet. */
        private final Deque<Bytes> remaining = new ArrayDeque<>();

        Export(boolean faultFree) {
            this.faultFree = faultFree;
        }

        void start() {
            request(CopyCommandsV1.snapshot(id, prefix, IDLE_MILLIS), _ -> list(prefix));
        }

        /** An export that fails ends. */
        private void request(Arguments command, Consumer<Reply> then) {
            running++;
            time.within(
                    1,
                    MAX_PAUSE_MICROS,
                    () -> send(batch(Database.SHARDED, command, false), outcome -> {
                        running--;
                        if (outcome instanceof RedisOutcome.Done && !(replyOf(outcome) instanceof Reply.ErrorReply)) {
                            then.accept(replyOf(outcome));
                        } else if (faultFree && term() == startTerm) {
                            throw violation(Invariant.CALM_SUCCEEDS, "without faults, " + id + " got " + outcome);
                        }
                    }));
        }

        private void list(Bytes from) {
            int limit = 1 + time.random.nextInt(MAX_PAGE_KEYS);
            var scan = new ScanRequest(partition, prefix, from, limit, ScanRequest.MAX_BYTES, ScanDetail.VALUES);
            request(CopyCommandsV1.at(id, CopyCommandsV1.list(scan)), reply -> {
                var page = (ScanOutcome.Page) CopyCommandsV1.decode(((Reply.Bulk) reply).bytes());
                if (state.equals(Revision.NONE)) {
                    begin(page.served().applied());
                }
                page.records().forEach(this::compare);
                if (!page.served().applied().equals(state) || (page.next().isEmpty() && !remaining.isEmpty())) {
                    throw mismatch("has a page of %s, and lacks %s"
                            .formatted(page.served().applied(), remaining));
                }
                page.next().ifPresentOrElse(this::list, () -> cluster.coverage.used(Feature.EXPORT_SNAPSHOTS));
            });
        }

        private void begin(Revision first) {
            state = first;
            if (!log.contains(state) || state.index() < startIndex) {
                throw mismatch("is not a committed state since entry " + startIndex);
            }
            if (log.dividesWrite(state.index(), this::isExported)) {
                throw mismatch("has a part of a long write");
            }
            log.keys.stream()
                    .map(StateKey::key)
                    .filter(this::isExported)
                    .filter(key -> log.visible(key, state.index()).isPresent())
                    .sorted()
                    .forEach(remaining::add);
        }

        private boolean isExported(Bytes key) {
            return key.startsWith(prefix) && Key.isKey(key);
        }

        private void compare(KeyedRecord listed) {
            if (!listed.key().equals(remaining.poll())) {
                throw mismatch("has " + listed.key() + " in place of another key");
            }
            Record stored = log.entry(state.index())
                    .clockOffset()
                    .toWallTime(log.visible(listed.key(), state.index()).orElseThrow());
            boolean isSummary = listed.record().equals(StoredCollection.summarize(stored));
            Optional<List<Element>> elements = CollectionType.of(stored.value()).map(_ -> elements(stored));
            Bytes expected = elements.map(all -> Bytes.utf8(ElementJson.write(all)))
                    .orElse(stored.value().bytes());
            if (!listed.record().withValue(stored.value()).equals(stored)
                    || !(isSummary || listed.record().value().bytes().equals(expected))) {
                throw mismatch("has %s instead of %s".formatted(listed, stored));
            }
            if (elements.isPresent() && (isSummary || time.chance(COLLECTION_READS))) {
                request(CopyCommandsV1.at(id, TransferCommands.read(listed.key(), 0, Elements.MAX_LIMIT)), reply -> {
                    if (reply instanceof Reply.Null
                            || !TransferCommands.page(reply).elements().equals(elements.get())) {
                        throw mismatch("has other elements in " + listed.key());
                    }
                });
            }
        }

        private List<Element> elements(Record stored) {
            StoredCollection collection = StoredCollection.open(
                    stored.value(),
                    (_, page) -> log.state(Space.PAGES, page, state.index())
                            .orElseThrow()
                            .value()
                            .bytes());
            return Elements.read(collection, 0, Elements.MAX_LIMIT).elements();
        }

        private Violation mismatch(String what) {
            return violation(Invariant.EXPORT_IS_ONE_STATE, "%s of '%s' at %s %s".formatted(id, prefix, state, what));
        }
    }
}

package io.quorate.node.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.MergedScan;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.http.message.Cursors;
import io.quorate.http.scan.AtomicSnapshot;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.TransferCommands;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads the cluster through the node's own worker, without a socket or a user. Its scope is always all databases. All decoding stays off the event loop. */
record NodeReads(
        SnapshotLink.Loop loop, Partitioning partitioning, Numbering numbering, SaveLimits limits, Path spoolDirectory)
        implements ClusterReads {
    /** The gateway retries across a failover for this long. */
    private static final long TIMEOUT_MILLIS = 20_000;

    private CompletableFuture<ClientReply> send(ClientRequest request) {
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        loop.executor()
                .execute(() -> loop.service().as(Caller.SNAPSHOT).send(request, TIMEOUT_MILLIS, reply::complete));
        return reply;
    }

    @Override
    public Optional<Record> libraries() throws RequestFailedException {
        return Optional.ofNullable(
                read(InternalRecord.FUNCTIONS, List.of(Database.SHARDED)).get(Database.SHARDED));
    }

    @Override
    public Map<Database, Bytes> indexes(KeyPrefix scope) throws RequestFailedException {
        Map<Database, Bytes> found = new TreeMap<>();
        read(InternalRecord.INDEXES, Database.UNSHARDED)
                .forEach(
                        (database, record) -> found.put(database, record.value().bytes()));
        return found;
    }

    private Map<Database, Record> read(InternalRecord kind, List<Database> databases) throws RequestFailedException {
        List<CompletableFuture<ClientReply>> replies = databases.stream()
                .map(each -> send(new ClientRequest.Read(ReadRequest.linearizable(kind.in(each)))))
                .toList();
        Map<Database, Record> records = new TreeMap<>();
        for (int at = 0; at < databases.size(); at++) {
            switch (((ClientReply.Read) limits.await(replies.get(at))).outcome()) {
                case ReadOutcome.Found found -> records.put(databases.get(at), found.record());
                case ReadOutcome.Missing _ -> {}
                case ReadOutcome.NotServed(Problem problem, String detail) ->
                    throw RequestFailedException.notApplied(problem, detail);
            }
        }
        return records;
    }

    @Override
    public Page list(KeyPrefix scope, String position, int limit) throws RequestFailedException {
        limits.beforeRead(0);
        Cursors.Snapshot cursor = Cursors.Snapshot.of(Optional.of(position));
        if (cursor.isNew()) {
            return takeSnapshot(scope.stored());
        }
        Bytes from = Cursors.next(cursor.position());
        // Only one partition has the rest of an unsharded database, and it is asked for whole pages.
        Database database = Database.of(from);
        MergedScan scan = new MergedScan(partitioning, database.prefix(), from, limit, ScanDetail.VALUES);
        while (!scan.isFinished()) {
            List<ScanRequest> requests = scan.nextRequests();
            List<CompletableFuture<ClientReply>> replies = requests.stream()
                    .map(each -> send(cursor.request(each, partitioning.partitions())))
                    .toList();
            for (int index = 0; index < requests.size(); index++) {
                scan.onReply(requests.get(index).partition(), Cursors.Snapshot.page(limits.await(replies.get(index))));
            }
        }
        throwIfFailed(scan);
        Optional<Bytes> next = database.isSharded() ? scan.next() : scan.next().or(() -> Optional.of(database.end()));
        return new Page(scan.records(), next.map(Cursors::ofNext).map(cursor::at));
    }

    private Page takeSnapshot(Bytes prefix) throws RequestFailedException {
        CompletableFuture<Map.Entry<Cursors.Snapshot, MergedScan>> end = new CompletableFuture<>();
        var snapshot = new AtomicSnapshot(new Host(loop, end), partitioning);
        loop.executor()
                .execute(() ->
                        snapshot.take(prefix, TIMEOUT_MILLIS, (taken, scan) -> end.complete(Map.entry(taken, scan))));
        try {
            Map.Entry<Cursors.Snapshot, MergedScan> result = limits.await(end);
            throwIfFailed(result.getValue());
            return new Page(List.of(), Optional.of(result.getKey().at("")));
        } finally {
            end.cancel(false);
        }
    }

    private record Host(SnapshotLink.Loop loop, CompletableFuture<?> end) implements AtomicPage.Host {

        @Override
        public void send(ClientRequest request, Consumer<ClientReply> callback) {
            loop.service().as(Caller.SNAPSHOT).send(request, TIMEOUT_MILLIS, callback);
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void later(Runnable step) {
            CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, loop.executor())
                    .execute(step);
        }

        @Override
        public boolean isAbandoned() {
            return end.isDone();
        }
    }

    private static void throwIfFailed(MergedScan scan) throws RequestFailedException {
        if (scan.failure().orElse(null) instanceof ScanOutcome.NotServed(Problem problem, String detail)) {
            throw RequestFailedException.notApplied(problem, detail);
        }
    }

    @Override
    public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException {
        String id = Cursors.Snapshot.of(snapshot).id();
        ElementSpool elements = new ElementSpool(spoolDirectory);
        try {
            for (long cursor = 0; ; ) {
                limits.beforeRead(elements.bytes());
                Reply reply = run(key, CopyCommandsV1.at(id, TransferCommands.read(key, cursor, Elements.MAX_LIMIT)));
                if (reply instanceof Reply.Null) {
                    elements.close();
                    return Optional.empty();
                }
                TransferCommands.Page page = TransferCommands.page(reply);
                page.elements().forEach(elements::add);
                cursor = page.next();
                if (cursor == 0) {
                    limits.beforeRead(elements.bytes());
                    return Optional.of(
                            WholeKey.of(key, Bytes.EMPTY, page.expiresMillis()).with(elements));
                }
            }
        } catch (RequestFailedException | RuntimeException failure) {
            elements.close();
            throw failure;
        }
    }

    private Reply run(Bytes key, Arguments command) throws RequestFailedException {
        RedisBatch batch = RedisBatch.of(partitioning.of(key), partitioning.partitions(), false, List.of(command));
        return switch (((ClientReply.Executed) limits.await(send(new ClientRequest.Redis(batch)))).outcome()) {
            case RedisOutcome.Done done
            when done.replies().getFirst() instanceof Reply.ErrorReply(String text) ->
                throw RequestFailedException.notApplied(Problem.INTERNAL, text);
            case RedisOutcome.Done done -> done.replies().getFirst();
            case RedisOutcome.NotServed(Problem problem, String detail) ->
                throw RequestFailedException.notApplied(problem, detail);
            default -> throw RequestFailedException.notApplied(Problem.DEADLINE, "the leader did not respond in time");
        };
    }
}

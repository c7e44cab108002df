package io.quorate.node.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.core.access.Caller;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Databases;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads the cluster through the node's own worker, without a socket or a user. All decoding stays off the event loop. */
final class NodeReads implements ClusterReads {
    /** The gateway retries across a failover for this long. */
    private static final long TIMEOUT_MILLIS = 20_000;

    private final SnapshotLink.Loop loop;
    private final Partitioning partitioning;
    private final SaveLimits limits;
    private final Path spoolDirectory;

    NodeReads(SnapshotLink.Loop loop, Partitioning partitioning, SaveLimits limits, Path spoolDirectory) {
        this.loop = loop;
        this.partitioning = partitioning;
        this.limits = limits;
        this.spoolDirectory = spoolDirectory;
    }

    private CompletableFuture<ClientReply> send(ClientRequest request) {
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        loop.executor()
                .execute(() -> loop.service().as(Caller.SNAPSHOT).send(request, TIMEOUT_MILLIS, reply::complete));
        return reply;
    }

    @Override
    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        List<CompletableFuture<ClientReply>> replies = keys.stream()
                .map(key -> send(new ClientRequest.Read(ReadRequest.linearizable(key))))
                .toList();
        List<Optional<Record>> records = new ArrayList<>();
        for (CompletableFuture<ClientReply> reply : replies) {
            records.add(
                    switch (((ClientReply.Read) limits.await(reply)).outcome()) {
                        case ReadOutcome.Found found -> Optional.of(found.record());
                        case ReadOutcome.Missing _ -> Optional.empty();
                        case ReadOutcome.NotServed(Problem problem, String detail) ->
                            throw RequestFailedException.notApplied(problem, detail);
                    });
        }
        return records;
    }

    @Override
    public PageResult.Page list(ListOptions options) throws RequestFailedException {
        limits.beforeRead(0);
        Cursors.Snapshot cursor = Cursors.Snapshot.of(options.from());
        if (cursor.isNew()) {
            return takeSnapshot(options.prefix());
        }
        Bytes from = Cursors.next(cursor.position());
        // Only one partition has the rest of a Redis database, and it is asked for whole pages.
        int database = options.prefix().isEmpty() ? Databases.of(from) : 0;
        Bytes prefix = database == 0 ? options.prefix() : Databases.prefix(database);
        MergedScan scan = new MergedScan(partitioning, prefix, from, options.pageSize(), ScanDetail.VALUES);
        while (!scan.isFinished()) {
            List<ScanRequest> requests = scan.nextRequests();
            List<CompletableFuture<ClientReply>> replies = requests.stream()
                    .map(each -> send(
                            cursor.id().isEmpty()
                                    ? new ClientRequest.Scan(each)
                                    : cursor.request(each, partitioning.partitions())))
                    .toList();
            for (int index = 0; index < requests.size(); index++) {
                scan.onReply(requests.get(index).partition(), Cursors.Snapshot.page(limits.await(replies.get(index))));
            }
        }
        throwIfFailed(scan);
        Optional<Bytes> next = database == 0 ? scan.next() : scan.next().or(() -> Optional.of(Databases.end(database)));
        return new PageResult.Page(
                scan.records().stream().map(NodeReads::listed).toList(),
                next.map(Cursors::ofNext).map(cursor::at));
    }

    private PageResult.Page takeSnapshot(Bytes prefix) throws RequestFailedException {
        CompletableFuture<Map.Entry<Cursors.Snapshot, MergedScan>> end = new CompletableFuture<>();
        var snapshot = new AtomicSnapshot(new Host(end), partitioning);
        loop.executor()
                .execute(() ->
                        snapshot.take(prefix, TIMEOUT_MILLIS, (taken, scan) -> end.complete(Map.entry(taken, scan))));
        try {
            Map.Entry<Cursors.Snapshot, MergedScan> result = limits.await(end);
            throwIfFailed(result.getValue());
            return new PageResult.Page(List.of(), Optional.of(result.getKey().at("")));
        } finally {
            end.cancel(false);
        }
    }

    private final class Host implements AtomicPage.Host {
        private final CompletableFuture<?> end;

        Host(CompletableFuture<?> end) {
            this.end = end;
        }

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

    private static ListedKey listed(KeyedRecord each) {
        Record record = each.record();
        return new ListedKey(
                each.key(),
                Optional.of(record.value()),
                record.revision(),
                record.expiresMillis() == Record.NEVER
                        ? OptionalLong.empty()
                        : OptionalLong.of(record.expiresMillis()));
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

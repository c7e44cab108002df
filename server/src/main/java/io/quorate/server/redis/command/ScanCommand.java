package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.ScanOptions;
import io.quorate.server.redis.discovery.ServerMode;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.RedisSettings;
import io.quorate.server.redis.peers.PositionSource;
import io.quorate.server.redis.peers.ScanPositions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * SCAN: iterates over the partitions in sequence, and over each partition in key order. A key that exists throughout
 * the iteration is returned exactly once.
 */
final class ScanCommand {

    /** Limits the partitions per call, so that a scan of empty partitions returns promptly. */
    private static final int MAX_PARTITIONS = 64;

    private static final Reply.ErrorReply CURSOR_EXPIRED =
            Errors.failure("ERR this SCAN cursor is not kept any more (a worker keeps "
                    + ScanPositions.SLOTS + " of them, for " + ScanPositions.TTL_MINUTES
                    + " minutes, and none over a restart):"
                    + " begin again with 0");

    private static final Reply.ErrorReply SLOTS_MOVED = Errors.failure(
            "ERR slots have moved between the masters, so this SCAN could miss keys: begin again with 0 at every master, or use CLUSTERSCAN");

    private final Cluster cluster;
    private final short layout;
    private final DatabaseScans scans;
    private final ScanPositions positions;
    private final ScanOptions options;
    private final Consumer<Reply> callback;
    private final List<Reply> found = new ArrayList<>();
    private int left;
    private int partitionsLeft = MAX_PARTITIONS;

    private ScanCommand(
            ClientState client, DatabaseScans scans, ScanOptions options, short layout, Consumer<Reply> callback) {
        this.layout = layout;
        this.scans = scans;
        this.cluster = client.cluster();
        this.positions = client.positions();
        this.options = options;
        this.callback = callback;
        this.left = options.count();
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        RedisSettings settings = client.settings();
        short layout = settings.mode() == ServerMode.CLUSTER
                ? settings.discovery().topology(ServerMode.CLUSTER).layout()
                : 0;
        return of(arguments, client, DatabaseScans.of(client), layout);
    }

    /** @param layout see {@link ScanPositions.Position} */
    static Prepared of(Arguments arguments, ClientState client, DatabaseScans scans, short layout)
            throws CommandException {
        long cursor = cursor(arguments.at(1));
        ScanOptions options = ScanOptions.of(arguments);
        if (!scans.isPossible(options.glob().prefix())) {
            return Prepared.ofReply(reply(0, List.of()));
        }
        Prepared.Work scan = callback -> new ScanCommand(client, scans, options, layout, callback).find(cursor);
        return Prepared.inTurn(client.registry().pages, client, scan);
    }

    private static long cursor(Bytes given) throws CommandException {
        String text = new String(given.toArray(), StandardCharsets.ISO_8859_1);
        if (!text.matches("\\d{1,18}")) {
            throw new CommandException("ERR invalid cursor");
        }
        return Long.parseLong(text);
    }

    private void find(long cursor) {
        String self = cluster.status().worker();
        if (cursor == 0) {
            start();
        } else if (ScanPositions.belongsTo(self, cursor)) {
            positions.find(cursor).ifPresentOrElse(this::scanPartition, () -> callback.accept(CURSOR_EXPIRED));
        } else {
            Deque<String> addresses = new ArrayDeque<>();
            cluster.map().workers().forEach((worker, address) -> {
                if (ScanPositions.belongsTo(worker, cursor)) {
                    addresses.add(address.http());
                }
            });
            fetchPosition(addresses, cursor);
        }
    }

    private void fetchPosition(Deque<String> addresses, long cursor) {
        if (addresses.isEmpty()) {
            callback.accept(CURSOR_EXPIRED);
            return;
        }
        positions.source().fetch(addresses.removeFirst(), cursor, response -> {
            switch (response) {
                case PositionSource.Result.Unreachable _ ->
                    callback.accept(Errors.failure(
                            "TRYAGAIN the worker that keeps this SCAN cursor does not answer: if it stays away, begin"
                                    + " again with 0"));
                case PositionSource.Result.Known(Optional<Bytes> position) ->
                    position.map(ScanPositions.Position::decoded)
                            .ifPresentOrElse(this::scanPartition, () -> fetchPosition(addresses, cursor));
            }
        });
    }

    /** Starts at the first partition, or at the only matching one if the prefix contains a complete hash tag. */
    private void start() {
        var only = scans.partitionOf(options.glob().prefix());
        scanPartition(new ScanPositions.Position(only.orElse(0), Bytes.EMPTY, layout));
    }

    private void scanPartition(ScanPositions.Position position) {
        if (position.layout() != layout) {
            callback.accept(SLOTS_MOVED);
            return;
        }
        ScanRequest request = new ScanRequest(
                position.partition(),
                options.glob().prefix(),
                position.from(),
                left,
                ScanRequest.MAX_BYTES,
                ScanDetail.KEYS);
        scans.scan(request, outcome -> {
            switch (outcome) {
                case ScanOutcome.NotServed failure -> notServed(position, failure);
                case ScanOutcome.Page page -> addPage(position, page);
            }
        });
    }

    /** Returns the keys found before the failure, if there are any. */
    private void notServed(ScanPositions.Position position, ScanOutcome.NotServed failure) {
        if (found.isEmpty()) {
            callback.accept(Errors.of(failure));
        } else {
            reply(Optional.of(position));
        }
    }

    private void addPage(ScanPositions.Position position, ScanOutcome.Page page) {
        scans.forEachMatch(
                page.records(),
                options.glob(),
                each -> {
                    if (options.admits(each.record().value())) {
                        found.add(new Reply.Bulk(each.key()));
                    }
                },
                () -> advance(position, page));
    }

    private void advance(ScanPositions.Position position, ScanOutcome.Page page) {
        left -= page.count();
        partitionsLeft--;
        Optional<ScanPositions.Position> next = next(position, page.next());
        // The leader has reached its limit of deleted or expired keys, and the next page may take as long.
        boolean isFruitless = page.count() == 0
                && page.next().filter(key -> !scans.isBoundary(key)).isPresent();
        if (left <= 0 || isFruitless || partitionsLeft == 0 || next.isEmpty()) {
            reply(next);
        } else {
            scanPartition(next.get());
        }
    }

    private Optional<ScanPositions.Position> next(ScanPositions.Position position, Optional<Bytes> inPartition) {
        int partition = position.partition();
        if (inPartition.isPresent()) {
            return inPartition.map(from -> new ScanPositions.Position(partition, from, layout));
        }
        OptionalInt next = scans.nextPartition(partition + 1);
        boolean last =
                next.isEmpty() || scans.partitionOf(options.glob().prefix()).isPresent();
        return last ? Optional.empty() : Optional.of(new ScanPositions.Position(next.getAsInt(), Bytes.EMPTY, layout));
    }

    private void reply(Optional<ScanPositions.Position> next) {
        String self = cluster.status().worker();
        callback.accept(
                reply(next.map(position -> positions.store(self, position)).orElse(0L), found));
    }

    private static Reply reply(long cursor, List<Reply> keys) {
        return new Reply.Array(List.of(Reply.bulk(Long.toString(cursor)), new Reply.Array(keys)));
    }
}

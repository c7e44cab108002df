package io.quorate.resp.keyspace;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.key.ScanOptions;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.peers.SharedCursors;
import io.quorate.resp.peers.SharedCursors.Position;
import io.quorate.resp.scan.DatabaseScans;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * SCAN: iterates over the partitions in sequence, and over each partition in key order. A key that exists throughout
 * the iteration is returned exactly once, unless a cursor is unknown. The iteration then starts again.
 */
public final class ScanCommand {

    /** Limits the pages per call beyond those that COUNT needs, so that a scan of empty partitions returns promptly. */
    private static final int MAX_SPARE_PAGES = 64;

    /**
     * A page costs far more than a key. So a long iteration with Redis's default COUNT, such as that of {@code redis-cli --bigkeys},
     * gets larger and larger pages.
     */
    private static final int USUAL_COUNT = 10;

    private static final int CALLS_PER_STEP = 100;
    private static final int MAX_STEPS = 25;

    /** A larger reply grows only while the clients have memory to spare. */
    private static final long UNCOUNTED_BYTES = 2L * ScanRequest.MAX_BYTES;

    private static final Reply.ErrorReply SLOTS_MOVED = Errors.failure(
            "ERR slots have moved between the masters, so this SCAN could miss keys: begin again with 0 at every master, or use CLUSTERSCAN");

    private final ClientState client;

    private final short layout;
    private final DatabaseScans scans;

    private final SharedCursors cursors;

    private final long cursor;
    private final ScanOptions options;
    private final Consumer<Reply> callback;
    private final List<Reply> found = new ArrayList<>();
    private int left;
    private int pagesLeft;
    private long bytes;

    private ScanCommand(
            ClientState client,
            DatabaseScans scans,
            long cursor,
            ScanOptions options,
            short layout,
            Consumer<Reply> callback) {
        this.cursors = client.shared().cursors();

        this.cursor = cursor;
        this.client = client;
        this.layout = layout;
        this.scans = scans;

        this.options = options;
        this.callback = callback;
        client.scanCalls = cursor == 0 ? 0 : client.scanCalls + 1;
        this.left = options.count() == USUAL_COUNT
                ? USUAL_COUNT * Math.clamp(client.scanCalls / CALLS_PER_STEP, 1, MAX_STEPS)
                : options.count();
        this.pagesLeft = MAX_SPARE_PAGES + options.count() / ScanRequest.MAX_LIMIT;
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        RedisSettings settings = client.settings;
        short layout = settings.mode() == ServerMode.CLUSTER
                ? settings.discovery().topology(ServerMode.CLUSTER).layout()
                : 0;
        return of(arguments, client, client.scans(client.settings.slots()), layout);
    }

    /** @param layout see {@link Position} */
    public static Prepared of(Arguments arguments, ClientState client, DatabaseScans scans, short layout)
            throws CommandException {
        long cursor = ScanOptions.cursor(arguments.at(1));
        ScanOptions options = ScanOptions.of(arguments);
        ListingCommands.checkSpelling(options.glob(), client);
        if (!scans.isPossible(options.glob().prefix())) {
            return Prepared.ofReply(reply(0, List.of()));
        }
        Prepared.Work scan = callback -> new ScanCommand(client, scans, cursor, options, layout, callback).find();
        return Prepared.inTurn(client.registry.pages, client, scan);
    }

    private void find() {
        if (SharedCursors.isInRange(cursor)) {
            cursors.fetch(client.database(), cursor, this::resume);
        } else {
            resume(Optional.empty());
        }
    }

    /** Without a position, it starts at the first partition, or at the only one that a hash tag in the prefix allows. */
    private void resume(Optional<Position> known) {
        var start = new Position(scans.partitionOf(options.glob().prefix()).orElse(0), Bytes.EMPTY, layout);
        Position position = known.orElse(start);
        if (position.layout() == layout) {
            scanPartition(position);
            return;
        }
        // A program that has stored the cursor will send it again.
        cursors.move(client.database(), cursor, start);
        callback.accept(SLOTS_MOVED);
    }

    private void scanPartition(Position position) {
        ScanRequest request = new ScanRequest(
                position.partition(),
                options.glob().prefix(),
                position.from(),
                Math.min(left, ScanRequest.MAX_LIMIT),
                ScanRequest.MAX_BYTES,
                ScanDetail.KEYS);
        scans.scan(request, outcome -> {
            switch (outcome) {
                case ScanOutcome.NotServed failure when found.isEmpty() -> callback.accept(Errors.of(failure));
                // The keys that were found before the failure are returned.
                case ScanOutcome.NotServed _ -> reply(Optional.of(position));
                case ScanOutcome.Page page ->
                    scans.forEachMatch(
                            page.records(), options.glob(), this::add, () -> advance(position, page), error -> {
                                client.listingBytes = 0;
                                callback.accept(error);
                            });
            }
        });
    }

    private void add(KeyedRecord match) {
        if (options.admits(match.record().value())) {
            found.add(new Reply.Bulk(match.key()));
            bytes += match.key().length() + Reply.ELEMENT_BYTES;
        }
    }

    private void advance(Position position, ScanOutcome.Page page) {
        left -= page.count();
        pagesLeft--;
        client.listingBytes = bytes > UNCOUNTED_BYTES ? bytes : 0;
        boolean isFull = client.listingBytes > 0 && !client.memory.mayKeep();
        Optional<Position> next = next(position, page.next());
        // The leader has reached its limit of deleted or expired keys, and the next page may take as long.
        boolean isFruitless = page.count() == 0
                && page.next().filter(key -> !scans.isBoundary(key)).isPresent();
        if (left <= 0 || isFruitless || isFull || pagesLeft == 0 || scans.isAbandoned() || next.isEmpty()) {
            reply(next);
        } else {
            scanPartition(next.get());
        }
    }

    private Optional<Position> next(Position position, Optional<Bytes> inPartition) {
        int partition = position.partition();
        if (inPartition.isPresent()) {
            return inPartition.map(from -> new Position(partition, from, layout));
        }
        OptionalInt next = scans.nextPartition(partition + 1);
        boolean last =
                next.isEmpty() || scans.partitionOf(options.glob().prefix()).isPresent();
        return last ? Optional.empty() : Optional.of(new Position(next.getAsInt(), Bytes.EMPTY, layout));
    }

    private void reply(Optional<Position> next) {
        client.listingBytes = 0;
        callback.accept(reply(cursors.advance(client.database(), cursor, next), found));
    }

    private static Reply reply(long cursor, List<Reply> keys) {
        return Reply.array(Reply.bulk(Long.toString(cursor)), new Reply.Array(keys));
    }
}

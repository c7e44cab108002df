package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.TargetWriter.Stale;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.KeyCopy;
import io.quorate.transfer.migrate.translate.Operation;
import io.quorate.transfer.migrate.translate.ResyncException;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.RespReader;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Applies the snapshot and the stream of one shard, and reads keys at known offsets of that stream. Not thread-safe. */
final class ShardApplier implements AutoCloseable {
    /** The operations of a snapshot are numbered from here, so that they precede every offset. */
    private static final long FIRST_POSITION = -1_000_000_000_000L;

    /** How much of the stream is applied before the progress is saved and shown. */
    private static final int STEP_BYTES = 4 << 20;

    private static final int MAX_READ_BYTES = 32 << 20;
    private static final long CHECKPOINT_NANOS = 1_000_000_000;
    private static final long POLL_MILLIS = 5;

    /** A key as it was when the stream had this offset. */
    record Read(Key key, KeyDump dump, long offset) {}

    private final Route route;
    private final Replication replication;
    private final ReplicaLink link;
    private final StreamSpool spool;
    private final RespReader reader;
    private final TargetWriter target;
    private final MigrationStateV1 state;
    private final Progress progress;
    private final CommandTranslator translator;
    private @Nullable RespClient primary;
    private String replicationId = "";
    private int selected;
    private long durableOffset;
    private long checkpointNanos = System.nanoTime();

    ShardApplier(
            Route route,
            Replication replication,
            ReplicaLink link,
            TargetWriter target,
            MigrationStateV1 state,
            Progress progress) {
        this.route = route;
        this.replication = replication;
        this.link = link;
        this.target = target;
        this.state = state;
        this.progress = progress;
        spool = link.spool().orElseThrow();
        translator = new CommandTranslator(route::quorateOf, target.partitioning, target.history);
        String[] saved = (state.has(link.name() + ".applied")
                        ? state.value(link.name() + ".applied")
                        : link.start() + " 0")
                .split(" ", 2);
        reader = spool.reader(Long.parseLong(saved[0]));
        selected = Integer.parseInt(saved[1]);
    }

    long pendingBytes() {
        return link.snapshot().toFile().length() + spool.end() - reader.position();
    }

    /** @param pendingBytes those of all shards */
    void loadSnapshot(long pendingBytes) throws IOException, CommandFailedException {
        if (!state.has(link.name() + ".applied")) {
            try (InputStream in = Files.newInputStream(link.snapshot())) {
                RdbReader snapshot = new RdbReader(in);
                AtomicLong position = new AtomicLong(FIRST_POSITION);
                snapshot.copyTo(item -> {
                    replication.check();
                    load(item, operation -> target.add(link.name(), position.incrementAndGet(), List.of(operation)));
                    progress.update(Progress.Phase.LOADING, pendingBytes - snapshot.position());
                });
            } catch (RdbException e) {
                throw CommandTranslator.cannotApply(link.snapshot().toString(), text(e.getMessage()));
            }
            checkpoint();
        }
        Files.deleteIfExists(link.snapshot());
    }

    private void load(Item record, RespClient.Sink<Operation> sink) throws IOException, CommandFailedException {
        switch (record) {
            case Item.Libraries _ -> state.put("functions", "changed");
            case Item.Indexes(int database, IndexCatalog catalog, List<String> warnings) -> {
                if (define(database, catalog.commands())) {
                    for (String warning : warnings) {
                        progress.lost(warning);
                    }
                }
            }
            case Item.Rejected(int database, Bytes key, String reason, Item.Cause _) -> {
                if (route.quorateOf(database).isPresent()) {
                    throw CommandTranslator.cannotApply("the key '" + Key.printable(key) + "'", reason);
                }
            }
            case Item.Key(int database, WholeKey whole) -> {
                try (whole) {
                    Optional<Database> destination = route.quorateOf(database);
                    if (destination.isPresent()) {
                        Key key = new Key(destination.get(), whole.key());
                        new KeyCopy(key, target.history, sink).write(whole);
                        progress.keys.incrementAndGet();
                    }
                }
            }
        }
    }

    /** Returns false if the indexes are left out. All shards have the same, so those of the first are copied. */
    private boolean define(int database, List<Arguments> commands) throws IOException, CommandFailedException {
        Optional<Database> destination = route.quorateOf(database)
                .filter(_ -> link.equals(replication.links().getFirst()));
        if (destination.isPresent()) {
            List<String> notes = new ArrayList<>();
            target.define(destination.get(), commands, notes::add);
            for (String note : notes) {
                if (note.startsWith("Warning: ")) {
                    progress.lost(note);
                } else {
                    progress.notes.accept(note);
                }
            }
        }
        return destination.isPresent();
    }

    /** Queues a part of what has been received, which needs no connection to the source. Returns whether much is left. */
    boolean advance() throws IOException, CommandFailedException {
        long start = reader.position();
        advance(spool.end());
        return reader.position() - start >= STEP_BYTES;
    }

    /** Queues the stream up to an offset that the primary has reported. */
    void advanceTo(long offset) throws IOException, CommandFailedException {
        do {
            boolean hasArrived = spool.end() >= offset;
            // After a failover, the same offset can stand for other changes.
            if (!replicationId.equals(link.replicationId())
                    || !primary().address().equals(link.primary())) {
                throw new UnavailableException("the primary of the source has changed");
            }
            long start = reader.position();
            advance(hasArrived ? offset : start);
            if (hasArrived && reader.position() == start && start != offset) {
                throw new ResyncException("the stream does not match the offset of " + link.primary());
            }
            if (!hasArrived) {
                Pause.millis(POLL_MILLIS);
            }
        } while (reader.position() != offset);
    }

    private void advance(long limit) throws IOException, CommandFailedException {
        replication.check();
        // The target must not get ahead of what a restart finds in the spool.
        durableOffset = limit > durableOffset ? spool.sync() : durableOffset;
        for (long end = reader.position() + STEP_BYTES; reader.position() < end; ) {
            Arguments command = StreamSpool.next(reader, limit).orElse(null);
            if (command == null) {
                break;
            }
            switch (command.keyword(0)) {
                case "SELECT" -> selected = (int) number(command.at(1));
                case "FUNCTION" -> state.put("functions", "changed");
                default -> {
                    Optional<Arguments> definition = IndexCopier.ofPropagated(command);
                    if (definition.isPresent()) {
                        define(selected, List.of(definition.get()));
                        // The target has no position for it, so a restart must not repeat an earlier one.
                        checkpoint();
                    } else if (target.add(link.name(), reader.position(), translator.translate(selected, command))) {
                        progress.changes.incrementAndGet();
                    }
                }
            }
        }
        if (System.nanoTime() - checkpointNanos > CHECKPOINT_NANOS) {
            checkpoint();
        }
    }

    /** Saves where the next run begins to read. The target's positions say what it skips from there. */
    private void checkpoint() throws IOException, CommandFailedException {
        target.flush();
        state.put(link.name() + ".applied", reader.position() + " " + selected);
        spool.discardBefore(reader.position());
        checkpointNanos = System.nanoTime();
    }

    RespClient primary() throws IOException, CommandFailedException {
        if (primary == null) {
            primary = route.redis().connect(link.primary());
            replicationId = primary.section("replication").getOrDefault("master_replid", "");
        }
        return primary;
    }

    long sourceOffset() throws IOException, CommandFailedException {
        return offset(primary().call("ROLE"));
    }

    private long offset(Reply role) throws UnavailableException {
        if (!text(list(role).getFirst()).equals("master")) {
            throw new UnavailableException(link.primary() + " is no longer a primary");
        }
        return number(list(role).get(1));
    }

    /**
     * Reads as many of the keys as fit in memory, and omits those during whose read the offset changed. That is rare,
     * because a server runs the commands that arrive together without interruption. A transaction would rule it out, but
     * Redis 6.2 and 7.0 refuse even reads in a transaction when they are out of memory.
     */
    List<Read> read(int database, List<Key> keys, Stale kind) throws IOException, CommandFailedException {
        RespClient source = primary();
        source.select(database);
        source.send("ROLE");
        for (Key key : keys) {
            switch (kind) {
                case KEY -> KeyDump.request(source, key.name());
                case TTL -> source.send(KeyDump.ttlCommand(source), key.name());
            }
            source.send("ROLE");
        }
        List<Read> reads = new ArrayList<>();
        long bytes = 0;
        long before = offset(source.reply());
        for (Key key : keys) {
            KeyDump dump = kind == Stale.KEY ? KeyDump.read(source) : KeyDump.readTtl(source);
            long after = offset(source.reply());
            if (after == before && bytes < MAX_READ_BYTES) {
                reads.add(new Read(key, dump, after));
                bytes += dump.payload().length();
            }
            before = after;
        }
        return reads;
    }

    @Override
    public void close() {
        Optional.ofNullable(primary).ifPresent(RespClient::close);
    }
}

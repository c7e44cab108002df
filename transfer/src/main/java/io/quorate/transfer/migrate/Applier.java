package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.text;

import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.TargetWriter.Stale;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.KeyCopy;
import io.quorate.transfer.migrate.translate.Operation;
import io.quorate.transfer.migrate.translate.ResyncException;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Brings the target up to date, in rounds: it applies what has been received, copies stale keys and TTLs, rechecks keys for a
 * comparison, and then reaches the current offset of every shard. After any failure, a new one continues from the stored
 * positions.
 */
final class Applier implements AutoCloseable {
    static final long ROUND_MILLIS = 100;

    private final Route route;
    private final Replication replication;
    private final TargetWriter target;
    private final MigrationStateV1 state;
    private final Progress progress;
    private final List<ShardApplier> shards = new ArrayList<>();

    Applier(Route route, Replication replication, TargetWriter target, MigrationStateV1 state, Progress progress) {
        this.route = route;
        this.replication = replication;
        this.target = target;
        this.state = state;
        this.progress = progress;
    }

    /** Returns when a {@link Progress.Drain} has succeeded. */
    void run() throws IOException, CommandFailedException {
        loadSnapshots();
        while (true) {
            for (ShardApplier shard : shards) {
                do {
                    progress.update(Progress.Phase.FOLLOWING, pendingBytes());
                } while (shard.advance());
            }
            target.flush();
            atEqualOffsets(target.staleKeys(Stale.KEY, Progress.MAX_READ_KEYS), Stale.KEY, this::copy);
            atEqualOffsets(target.staleKeys(Stale.TTL, Progress.MAX_READ_KEYS), Stale.TTL, this::copyTtl);
            atEqualOffsets(progress.rechecks.stream().map(Progress.Recheck::key).toList(), Stale.KEY, this::recheck);
            Optional<Progress.Drain> drain = progress.drain();
            long startNanos = System.nanoTime();
            for (ShardApplier shard : shards) {
                shard.advanceTo(shard.sourceOffset());
            }
            target.flush();
            if (state.value("functions").equals("changed")) {
                FunctionCopier.copy(primaries(), target.client, target.history, false);
                state.put("functions", "copied");
            }
            progress.evicted(target.countEvictions());
            progress.reached(startNanos, target.countStale());
            if (drain.isPresent() && target.countStale() == 0 && finish(drain.get())) {
                return;
            }
            if (drain.isEmpty() && target.countStale() < Progress.MAX_READ_KEYS) {
                Pause.millis(ROUND_MILLIS);
            }
        }
    }

    private void loadSnapshots() throws IOException, CommandFailedException {
        if (state.value(state.current("cleared")).equals("yes") || state.has(state.current("uncounted"))) {
            // Changes may have been replayed onto evicted keys, which nothing has counted.
            throw new ResyncException("release 0.5.0 or earlier began this copy");
        }
        for (Database database : state.databases()) {
            target.claim(database);
        }
        List<ReplicaLink> links = replication.links();
        while (links.stream().anyMatch(link -> link.spool().isEmpty())) {
            replication.check();
            progress.update(
                    Progress.Phase.RECEIVING,
                    links.stream()
                            .mapToLong(link -> link.snapshot().toFile().length())
                            .sum());
            Pause.millis(ROUND_MILLIS);
        }
        checkSizes(
                links.stream().map(ReplicaLink::snapshot).filter(Files::exists).toList());
        if (!state.has(state.current("cleared"))) {
            if (!state.value("generation").equals("1")) {
                progress.update(Progress.Phase.CLEARING, 0);
                PreviousCopy.delete(target, state.databases());
            }
            state.put("functions", state.has("functions") ? "changed" : "");
            state.put(state.current("cleared"), "done");
        }
        links.forEach(link -> shards.add(new ShardApplier(route, replication, link, target, state, progress)));
        progress.keys.set(0);
        for (ShardApplier shard : shards) {
            shard.loadSnapshot(pendingBytes());
        }
    }

    /** Compares the snapshots with the size limits of the target, before any key is written. */
    private void checkSizes(List<Path> snapshots) throws IOException, CommandFailedException {
        KeySource all = sizes -> {
            for (Path snapshot : snapshots) {
                try (InputStream in = Files.newInputStream(snapshot)) {
                    new RdbReader(in).copyTo(sizes);
                }
            }
        };
        Set<Integer> databases =
                snapshots.isEmpty() ? Set.of() : route.databases().keySet();
        for (DatabaseLimit full : DatabaseLimit.exceededBy(all, route.limits(databases), 0)) {
            String warning = "Warning: " + full.advice() + ".";
            if (full.evicts()) {
                progress.lost(warning);
            } else {
                // The migration waits for room.
                progress.notes.accept(warning);
            }
        }
    }

    private List<RespClient> primaries() throws IOException, CommandFailedException {
        List<RespClient> primaries = new ArrayList<>();
        for (ShardApplier shard : shards) {
            primaries.add(shard.primary());
        }
        return primaries;
    }

    private long pendingBytes() {
        return shards.stream().mapToLong(ShardApplier::pendingBytes).sum();
    }

    /** Reads keys from the source, and passes each on when the stream has been queued up to that read. May omit some. */
    private void atEqualOffsets(List<Key> keys, Stale kind, RespClient.Sink<ShardApplier.Read> consumer)
            throws IOException, CommandFailedException {
        Servers.Topology topology = replication.topology();
        for (List<Key> group : keys.stream()
                .collect(Collectors.groupingBy(key -> List.of(topology.shardOf(key.name()), key.database())))
                .values()) {
            ShardApplier shard = shards.get(topology.shardOf(group.getFirst().name()));
            int database = route.redisOf(group.getFirst().database()).orElseThrow();
            for (List<Key> page : group.stream()
                    .gather(Gatherers.windowFixed(RespClient.PIPELINE_KEYS))
                    .toList()) {
                for (ShardApplier.Read read : shard.read(database, page, kind)) {
                    shard.advanceTo(read.offset());
                    consumer.accept(read);
                }
            }
        }
    }

    private void copy(ShardApplier.Read read) throws IOException, CommandFailedException {
        Key key = read.key();
        try (WholeKey whole = read.dump().decode(key.name(), new ElementSpool()).orElse(null)) {
            if (whole == null) {
                target.add(Operation.delete(key));
            } else {
                new KeyCopy(key, target.history, target::add).write(whole);
            }
        } catch (RdbException e) {
            throw CommandTranslator.cannotApply("the key " + key, text(e.getMessage()));
        }
    }

    private void copyTtl(ShardApplier.Read read) throws IOException, CommandFailedException {
        new KeyCopy(read.key(), target.history, target::add).ttl(read.dump().expiresMillis());
    }

    /** A stale key is copied first, as it would be before a cutover. */
    private void recheck(ShardApplier.Read read) throws IOException, CommandFailedException {
        Key key = read.key();
        target.flush();
        if (target.isStale(key)) {
            copy(read);
            target.flush();
        }
        String difference = read.dump().difference(KeyDump.read(target.client, key.database(), key.name()));
        progress.rechecked(
                key, difference.equals(KeyDump.MISSING) && target.hasEvicted(key) ? Comparison.EVICTED : difference);
    }

    /** The servers that were drained must be those whose writes were stopped, and must still be the primaries. */
    private boolean finish(Progress.Drain drain) throws IOException, CommandFailedException {
        target.confirmOwnership();
        progress.evicted(target.countEvictions());
        List<RedisAddress> primaries =
                primaries().stream().map(RespClient::address).toList();
        boolean isSame = drain.topology()
                        .equals(new Servers.Topology(
                                primaries, replication.topology().slots()))
                && drain.topology().equals(route.redis().settledTopology());
        return drain.isDrained().complete(isSame) && isSame;
    }

    @Override
    public void close() {
        shards.forEach(ShardApplier::close);
    }
}

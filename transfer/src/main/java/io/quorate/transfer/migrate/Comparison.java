package io.quorate.transfer.migrate;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Compares every key of both sides. A key that differs may just have changed, so it is compared once more: by the running
 * migration, which knows of such changes, or else directly. Not thread-safe.
 */
public final class Comparison implements AutoCloseable {
    /** The migration's result for a key that is missing in a target that has evicted. It is counted, but is no difference. */
    static final String EVICTED = "evicted";

    /**
     * @param database that of Redis
     * @param difference see {@link KeyDump#difference}
     */
    public record Difference(int database, Bytes key, String difference) {}

    /** @param keys those that were listed in Redis */
    public record Result(long keys, long differences, long evicted) {}

    private final Route route;
    private final ControlClient migration;
    private final Consumer<Difference> report;
    private final Set<Database> databases = new TreeSet<>();
    private final Primaries redis;
    private final RespClient worker;
    private final List<Bytes> suspects = new ArrayList<>();
    private final boolean isFollowed;
    private int suspectWeight;
    private long keys;
    private long differences;
    private long evicted;

    /** Waits until a running migration is in sync. */
    public Comparison(Route route, Path directory, Consumer<Difference> report, Consumer<String> notes)
            throws IOException, CommandFailedException {
        this.route = route;
        this.migration = new ControlClient(directory, ControlClient.FOREVER_MILLIS);
        this.report = report;
        isFollowed = migration
                .ask(new ControlSocket.Describe(), ControlSocket.Description.class)
                .filter(running -> running.identity().equals(route.identity()))
                .isPresent();
        if (isFollowed) {
            migration.awaitSync(notes).databases().forEach(code -> databases.add(new Database(code)));
        } else {
            boolean hasAll = route.isComplete() && !route.isReverse();
            databases.addAll((hasAll ? route.databases().headMap(1) : route.databases()).values());
            notes.accept("No migration with these arguments is running in " + directory
                    + ", so keys that are being written will differ.");
        }
        for (int database : route.redis().databases()) {
            route.quorateOf(database).ifPresent(databases::add);
        }
        redis = new Primaries(route);
        worker = route.quorate().connect();
    }

    public Result run(LongConsumer progress) throws IOException, CommandFailedException {
        for (Database database :
                route.databases().values().stream().filter(databases::contains).toList()) {
            worker.select(database);
            redis.scan(database, page -> {
                Iterator<String> found = differences(page).iterator();
                suspect(
                        database,
                        page.stream().filter(_ -> !found.next().isEmpty()).toList());
                keys += page.size();
                progress.accept(keys);
            });
            worker.scan(database, page -> suspect(database, redis.filter(database, page, false)));
            recheck(database);
        }
        return new Result(keys, differences, evicted);
    }

    private List<String> differences(List<Bytes> page) throws IOException, CommandFailedException {
        for (Bytes key : page) {
            KeyDump.request(redis.primaryOf(key), key);
            KeyDump.request(worker, key);
        }
        List<String> found = new ArrayList<>();
        for (Bytes key : page) {
            KeyDump atRedis = KeyDump.read(redis.primaryOf(key));
            KeyDump atQuorate = KeyDump.read(worker);
            found.add(route.isReverse() ? atQuorate.difference(atRedis) : atRedis.difference(atQuorate));
        }
        return found;
    }

    /** A long key counts as several, because a request to the migration has a size limit. */
    private void suspect(Database database, List<Bytes> names) throws IOException, CommandFailedException {
        for (Bytes name : names) {
            suspects.add(name);
            suspectWeight += LongKeys.weight(name);
            if (suspectWeight >= RespClient.PIPELINE_KEYS) {
                recheck(database);
            }
        }
    }

    private void recheck(Database database) throws IOException, CommandFailedException {
        if (suspects.isEmpty()) {
            return;
        }
        var request = new ControlSocket.Recheck(
                database.code(), suspects.stream().map(Bytes::toArray).toList());
        String[] found = isFollowed ? migration.ask(request, String[].class).orElseThrow(migration::notRunning) : null;
        for (int at = 0; at < suspects.size(); at++) {
            String difference =
                    found == null ? differences(List.of(suspects.get(at))).getFirst() : found[at];
            if (difference.equals(EVICTED)) {
                evicted++;
            } else if (!difference.isEmpty()) {
                differences++;
                report.accept(new Difference(route.redisOf(database).orElseThrow(), suspects.get(at), difference));
            }
        }
        suspects.clear();
        suspectWeight = 0;
    }

    @Override
    public void close() {
        redis.close();
        worker.close();
    }
}

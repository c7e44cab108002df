package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.CollectionSchedule;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Brings Redis up to date, in rounds: it asks the leaders which keys have changed, and copies them (ADR 87). If a leader
 * cannot tell, or Redis may have lost keys, it copies whole databases. After a failure, the next run continues.
 */
final class ReverseCopier {
    /** The copies of a larger key are paced. */
    private static final int LARGE_BYTES = 64 << 10;

    private static final long CHECKPOINT_MILLIS = 1_000;

    private final Route route;
    private final MigrationStateV1 state;
    private final Progress progress;

    private final KeyHistory history;
    private final boolean overwrites;

    /** For each of the {@link Route#parts}, the entry up to which changes are copied, scheduled, or left to a full copy. */
    private final List<String> positions = new ArrayList<>();

    private final SequencedSet<Database> uncopied = new LinkedHashSet<>();
    private final Set<Bytes> large = new HashSet<>();
    private final CollectionSchedule schedule = new CollectionSchedule();
    private final Warnings warnings;
    private final List<Key> parts;
    private IndexCopier indexes;
    private RespClient worker;
    private Primaries redis;
    private ReverseWriter writer;
    private Optional<String> omission = Optional.empty();
    private String checkpoint = "";
    private long checkpointMillis = Long.MIN_VALUE;
    private long roundMillis;

    /** Looks at all keys of Redis before any is changed. */
    ReverseCopier(Route route, MigrationStateV1 state, KeyHistory history, boolean overwrites, Progress progress)
            throws IOException, CommandFailedException {
        this.route = route;
        this.state = state;
        this.history = history;
        this.overwrites = overwrites;
        this.progress = progress;
        warnings = new Warnings(progress.notes);
        indexes = new IndexCopier(warnings);
        worker = route.quorate().connect();
        redis = new Primaries(route);
        writer = new ReverseWriter(route, worker, redis, history, overwrites);
        try (var _ = worker;
                var _ = redis) {
            for (Database database : route.databases().values()) {
                redis.scan(database, page -> writer.claim(database, page));
            }
            state.put("cluster", state.has("cluster") ? state.value("cluster") : worker.clusterId());
            for (Database database : route.databases().values()) {
                state.claim(database);
            }
        }
        parts = Route.parts(worker, route.databases().values());
        String[] saved = state.value(state.current("positions")).split(" ", -1);
        positions.addAll(saved.length == parts.size() ? List.of(saved) : Collections.nCopies(parts.size(), ""));
    }

    /** Returns when a {@link Progress.Drain} has succeeded. */
    void run(RespClient newWorker, Primaries newPrimaries) throws IOException, CommandFailedException {
        worker = newWorker;
        redis = newPrimaries;
        writer = new ReverseWriter(route, worker, redis, history, overwrites);
        // Following another cluster would delete what may be the only copy of the data.
        if (!worker.clusterId().equals(state.value("cluster"))) {
            throw new CommandFailedException(worker.address()
                    + " belongs to another cluster than before, so nothing more was copied. A new migration"
                    + " needs another --state directory.");
        }

        while (true) {
            Optional<Progress.Drain> drain = progress.drain();
            long startNanos = System.nanoTime();
            boolean isAtEnd = round(_ -> {});
            copyLarge(drain.isPresent() ? Long.MAX_VALUE : nowMillis());
            checkForLosses();
            if (!uncopied.isEmpty()) {
                copyDatabases();
            } else if (isAtEnd) {
                progress.update(Progress.Phase.FOLLOWING, 0);
                progress.reached(startNanos, schedule.size());
                checkpoint(drain.isPresent());
                if (drain.isPresent() && drain.get().isDrained().complete(true)) {
                    return;
                }
                recheck();
                Pause.millis(Applier.ROUND_MILLIS);
            }
        }
    }

    /** Copies or schedules changed keys, and names them to a listener. Returns whether there were no more. */
    private boolean round(Consumer<Key> listener) throws IOException, CommandFailedException {

        Iterator<String> position = positions.iterator();
        worker.select(Database.SHARDED);
        List<Reply> replies = worker.pipeline(
                parts,
                part -> List.of(
                        CopyCommandsV1.CHANGES,
                        route.numbering().number(part.database()),
                        part.name(),
                        position.next()));
        boolean isAtEnd = true;
        for (int at = 0; at < parts.size(); at++) {
            List<Reply> reply = list(worker.checked(replies.get(at)));
            Database database = parts.get(at).database();
            if (reply.getLast() instanceof Reply.Null
                    && uncopied.add(database)
                    && !positions.get(at).isEmpty()) {
                progress.notes.accept("Copying database " + route.numbering().number(database)
                        + " again, because its leader does not know all recent changes.");
            }
            List<Bytes> small = new ArrayList<>();
            for (Object name : list(reply.getLast())) {
                Bytes stored = database.stored(bytes(name));
                listener.accept(new Key(database, bytes(name)));
                if (large.contains(stored)) {
                    schedule.add(stored, nowMillis(), nowMillis());
                } else {
                    small.add(bytes(name));
                }
            }
            copy(database, small);
            progress.changes.addAndGet(small.size());
            positions.set(at, text(reply.getFirst()));
            isAtEnd &= number(reply.get(1)) == 1;
        }
        roundMillis = nowMillis();
        return isAtEnd;
    }

    private void copy(Database database, List<Bytes> names) throws IOException, CommandFailedException {
        writer.copy(database, names, (stored, bytes) -> {
            var _ = bytes > LARGE_BYTES ? large.add(stored) : large.remove(stored);
        });
    }

    private void copyLarge(long dueMillis) throws IOException, CommandFailedException {
        for (Optional<Bytes> due = schedule.start(dueMillis); due.isPresent(); due = schedule.start(dueMillis)) {
            boolean isDone = false;
            try {
                Database database = Database.of(due.get());
                copy(database, List.of(database.name(due.get())));
                isDone = true;
            } finally {
                schedule.finish(due.get(), isDone, nowMillis());
            }
        }
    }

    /** Deletes the keys that only Redis has, and copies all others. Rounds in between keep up with the changes. */
    private void copyDatabases() throws IOException, CommandFailedException {
        progress.keys.set(0);
        while (!uncopied.isEmpty()) {
            Database database = uncopied.removeFirst();
            RespClient.Sink<List<Bytes>> copier = page -> {
                copy(database, page);
                progress.keys.addAndGet(page.size());
                if (nowMillis() - roundMillis > 2 * Applier.ROUND_MILLIS) {
                    round(_ -> {});
                }
            };
            try {
                progress.update(Progress.Phase.PRUNING, 0);
                redis.scan(database, page -> copier.accept(writer.absent(database, page)));
                progress.update(Progress.Phase.COPYING, 0);
                worker.scan(database, copier);
            } catch (UnavailableException e) {
                uncopied.add(database);
                throw e;
            }
        }
    }

    /** Evictions are only counted, because another copy would only cause more of them. */
    private void checkForLosses() throws IOException, CommandFailedException {
        Primaries.Losses losses = redis.losses();
        String baseline = state.current("evictions");
        long evicted = losses.evictions() - Long.parseLong("0" + state.value(baseline));
        if (!losses.signs().equals(state.value("losses"))
                || !state.has(baseline)
                || evicted < progress.status().evictedKeys()) {
            if (state.has(baseline)) {
                progress.notes.accept(
                        "Copying all keys again, because Redis has restarted, failed over, flushed or reset its statistics.");
            }
            uncopied.addAll(route.databases().values());
            indexes = new IndexCopier(warnings);
            checkpoint = "";
            state.put(state.current("positions"), "");
            state.put("losses", losses.signs());
            state.put(baseline, losses.evictions());
            evicted = 0;
        }
        progress.evicted(evicted);
    }

    /** Saves earlier positions, once the large keys that had changed by then are copied. */
    private void checkpoint(boolean isLast) throws IOException, CommandFailedException {
        if (isLast || checkpointMillis < Math.min(schedule.oldestMillis(), nowMillis() - CHECKPOINT_MILLIS)) {
            String current = String.join(" ", positions);
            if (schedule.size() == 0 || !checkpoint.isEmpty()) {
                state.put(state.current("positions"), schedule.size() == 0 ? current : checkpoint);
            }
            checkpoint = current;
            checkpointMillis = nowMillis();
            for (RespClient primary :
                    redis.select(route.databases().firstEntry().getValue())) {
                FunctionCopier.copy(List.of(worker), primary, history, overwrites);
            }
            copyIndexes();
            Optional<String> found = isLast ? omission : route.omission(worker);
            if (!found.equals(omission)) {
                omission = found;
                found.ifPresent(text -> progress.notes.accept(text + " Until then, a cutover is refused."));
            }

            if (!redis.topology.equals(route.redis().settledTopology())) {
                throw new UnavailableException("the primaries of Redis have changed");
            }
        }
    }

    private void copyIndexes() throws IOException, CommandFailedException {
        for (Database database : route.databases().values()) {
            int number = route.redisOf(database).orElseThrow();
            worker.select(database);
            IndexCatalog wanted = ServerIndexes.read(worker, warnings::warn);
            if (!indexes.hasChanged(number, wanted)) {
                continue;
            }
            List<RespClient> primaries = redis.select(database);
            if (ServerIndexes.canExist(primaries.getFirst(), number)) {
                indexes.follow(number, wanted, primaries);
            } else {
                warnings.warn("Warning: the search indexes " + StoredIndexes.names(wanted)
                        + " are not copied, because Redis has indexes only in database 0.");
            }
        }
    }

    /** A key that has changed since its last copy is copied first, as it would be before a cutover. */
    private void recheck() throws IOException, CommandFailedException {
        Map<Key, String> differences = new HashMap<>();
        for (Progress.Recheck each : List.copyOf(progress.rechecks)) {
            differences.put(each.key(), writer.compare(each.key(), false));
        }
        Set<Key> changed = new HashSet<>();
        if (!differences.isEmpty() && round(changed::add) && uncopied.isEmpty()) {
            for (Map.Entry<Key, String> each : differences.entrySet()) {
                Key key = each.getKey();
                boolean isStale = changed.contains(key) || schedule.isStale(key.stored());
                String difference = isStale && !each.getValue().isEmpty() ? writer.compare(key, true) : each.getValue();
                boolean isEvicted =
                        difference.equals(KeyDump.MISSING) && progress.status().evictedKeys() > 0;
                progress.rechecked(key, isEvicted ? Comparison.EVICTED : difference);
            }
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}

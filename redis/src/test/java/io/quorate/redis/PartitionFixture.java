package io.quorate.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.collection.Garbage;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.log.PageKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.UsedKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A partition that commits each command of database 1. As on a leader, one that spends a short budget runs again. */
public final class PartitionFixture implements PartitionView, Budget.Allowance {

    public final TreeMap<Bytes, Record> keys = new TreeMap<>();
    public final TreeMap<Bytes, Bytes> pages = new TreeMap<>();
    int database = 1;
    public int maxValueBytes = 512 << 20;
    public long memoryBytes = Long.MAX_VALUE;
    long readsUntilCancelled = Long.MAX_VALUE;
    boolean isAlwaysLong;
    public int level = FeatureLevel.CURRENT;
    public RedisEnvironment environment = RedisEnvironment.NONE;

    /** Whether a long request also needs the memory in which a leader encodes its changes. */
    public boolean countsEncodedChanges;

    // What the last command has done.
    public boolean wasLong;
    public long reservedBytes;
    public long loggedBytes;

    /** A short budget misses every page that no earlier round of its command has asked for. */
    private final Map<Bytes, Boolean> isLoaded = new HashMap<>();

    private long serial;

    /** An argument that is a list stands for its elements. */
    public static Arguments command(Object... arguments) {
        return new Arguments(Stream.of(arguments)
                .<Object>flatMap(each -> each instanceof List<?> list ? list.stream() : Stream.of(each))
                .map(each -> each instanceof Bytes bytes ? bytes : Bytes.utf8(each.toString()))
                .toList());
    }

    public static Bytes bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    public Reply call(Object... arguments) {
        return run(command(arguments));
    }

    public Reply run(AtomicCommand command) {
        isLoaded.clear();
        return run(command, isAlwaysLong);
    }

    private Reply run(AtomicCommand command, boolean isLong) {
        wasLong = isLong;
        Budget budget = isLong ? new Budget(this) : new Budget();
        reservedBytes = 0;
        Keyspace keyspace = new Keyspace();
        keyspace.begin(
                new Keyspace.Context(new Database(database), 0, maxValueBytes, KeyspaceEvents.NONE, environment),
                this,
                budget);
        Reply reply = new Interpreter(keyspace)
                .run(command, new CommandEngine.Scope("", Permissions.ALL, Map.of(), _ -> true, Optional.empty()));
        keyspace.changes().complete(this, KeyspaceEvents.NONE, budget);
        budget.retain(countsEncodedChanges ? keyspace.budget().changedBytes() : 0);
        if (budget.isExceeded()) {
            return budget.isSpent() && !isLong ? run(command, true) : budget.failure();
        }
        if (keyspace.changes().pages().hasMissed()) {
            isLoaded.replaceAll((_, _) -> true);
            return run(command, false);
        }
        loggedBytes = keyspace.budget().changedBytes();
        keyspace.changes()
                .pages()
                .forEachChange((key, content) -> pages.compute(key, (_, _) -> content.isEmpty() ? null : content));
        keyspace.changes()
                .droppedIds
                .forEach(id -> pages.subMap(id, PageKeys.end(id)).clear());
        Revision revision = new Revision(1, ++serial);
        keyspace.changes().usedKeys.stream()
                .filter(UsedKey::isChanged)
                .forEach(used -> keys.compute(
                        used.storedKey(),
                        (_, before) -> used.write() instanceof Command.Put put
                                ? Record.of(
                                        put.value(),
                                        revision,
                                        0,
                                        put.lifetime().expiresMillis(0, Optional.ofNullable(before)))
                                : null));
        return reply;
    }

    /** Asserts that exactly one key or garbage record refers to each page, and that every record fits into a log entry. */
    public void assertConsistent() {
        Map<Bytes, Bytes> unclaimed = new TreeMap<>(pages);
        keys.values().stream()
                .map(Record::value)
                .filter(Keyspace::isCollection)
                .forEach(value -> StoredCollection.open(value, (_, key) -> unclaimed.remove(key))
                        .readAll());
        pages.keySet().stream()
                .filter(PageKeys::isGarbage)
                .forEach(key -> new Garbage(key, page -> Optional.ofNullable(pages.get(page)))
                        .visit(
                                () -> false,
                                page -> assertThat(unclaimed.remove(page)).isNotNull()));
        assertThat(unclaimed.keySet()).as("leaked pages").isEmpty();
        assertThat(Stream.concat(
                                pages.values().stream(),
                                keys.values().stream()
                                        .map(record -> record.value().bytes()))
                        .mapToLong(Bytes::length)
                        .max()
                        .orElse(0))
                .isLessThanOrEqualTo(isAlwaysLong ? Limits.MAX_VALUE_BYTES : Budget.MAX_CHANGED_BYTES);
    }

    @Override
    public Optional<Record> unexpired(Bytes storedKey) {
        return Optional.ofNullable(keys.get(storedKey));
    }

    @Override
    public Page page(Bytes prefix, Bytes from, int limit) {
        List<Bytes> found = keys.tailMap(from).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .limit(limit)
                .toList();
        return new Page(
                found,
                found.size() < limit
                        ? Optional.empty()
                        : Optional.of(found.getLast().successor()));
    }

    @Override
    public Optional<Bytes> collectionPage(Bytes pageKey) {
        readsUntilCancelled--;
        return Optional.of(Objects.requireNonNull(pages.get(pageKey)))
                .filter(_ -> wasLong || isLoaded.computeIfAbsent(pageKey, _ -> false));
    }

    @Override
    public int level() {
        return level;
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        return PageKeys.id(databasePrefix, new Revision(1, 1), ++serial);
    }

    @Override
    public long maxWork() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean reserve(long bytes) {
        reservedBytes += bytes;
        return reservedBytes <= memoryBytes;
    }

    @Override
    public boolean isCancelled() {
        return readsUntilCancelled <= 0;
    }
}

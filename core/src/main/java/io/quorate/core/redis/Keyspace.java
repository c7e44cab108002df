package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.TreeBuilder;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.PartitionView.Page;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One database as the commands of an {@link AtomicCommand} see it: keys with typed values and TTLs, and channels. It reads
 * and writes through a {@link KeyOverlay} and a {@link PageOverlay}, and its result is a {@link ChangeSet}.
 *
 * <p>Commands use their client's names and Unix times. They need not validate names: one that {@linkplain Database#canHold
 * cannot exist} reads as missing, and storing it stops the budget. Internal records are reached only {@link #byStoredKey}.
 */
public final class Keyspace {

    /** What the atomic commands of a request have in common. */
    public record Context(
            Database database,
            long nowMillis,
            int maxValueBytes,
            KeyspaceEvents events,
            RedisEnvironment environment) {}

    /** Rejects a stored key that a command has not declared, unless its request may use it. */
    public interface Guard {
        void admit(Bytes storedKey, boolean writes) throws CommandException;
    }

    /** The heap memory of an opened collection, without its roots. */
    private static final int OPEN_HEAP_BYTES = 1_024;

    private static final PartitionView NO_PARTITION = _ -> Optional.empty();

    private Context context;
    private PartitionView partition;
    private Guard guard = (_, _) -> {};
    private Budget budget;
    private final KeyOverlay keys;
    private final ChangeSet changes;
    private final boolean takesStoredKeys;

    public Keyspace(Context context, PartitionView partition) {
        this.context = context;
        this.partition = partition;
        this.budget = new Budget();
        this.keys = new KeyOverlay(partition, budget);
        this.changes = new ChangeSet(keys.all, new PageOverlay(partition, budget));
        this.takesStoredKeys = false;
    }

    private Keyspace(Keyspace named) {
        this.context = named.context;
        this.partition = named.partition;
        this.guard = named.guard;
        this.budget = named.budget;
        this.keys = named.keys;
        this.changes = named.changes;
        this.takesStoredKeys = true;
    }

    /** Creates a keyspace for one atomic command after another, each between {@link #begin} and {@link #end}. */
    public Keyspace() {
        this(new Context(Database.SHARDED, 0, 0, KeyspaceEvents.NONE, RedisEnvironment.NONE), NO_PARTITION);
    }

    public void begin(Context newContext, PartitionView newPartition, Budget newBudget) {
        if (!partition.equals(NO_PARTITION)) {
            throw new IllegalStateException("the previous atomic command has not ended");
        }
        context = newContext;
        budget = newBudget;
        reset(newPartition);
    }

    /** Forgets everything that the atomic command has read or changed. */
    public void end() {
        budget.reset();
        reset(NO_PARTITION);
    }

    private void reset(PartitionView newPartition) {
        partition = newPartition;
        keys.reset(partition, budget);
        changes.reset(changes.pages.reset(partition, budget));
    }

    public ChangeSet changes() {
        return changes;
    }

    public Context context() {
        return context;
    }

    public PartitionView partition() {
        return partition;
    }

    public Guard guard() {
        return guard;
    }

    public void guard(Guard newGuard) {
        guard = newGuard;
    }

    /** Runs a part of a command in another database. */
    public Reply inDatabase(Database database, Arguments arguments, LeaderCommand part) throws CommandException {
        Context own = context;
        context = new Context(database, own.nowMillis(), own.maxValueBytes(), own.events(), own.environment());
        try {
            return part.run(arguments, this);
        } finally {
            context = own;
        }
    }

    /** Returns a view for the current command that takes the stored keys of any database in place of names. */
    public Keyspace byStoredKey() {
        return new Keyspace(this);
    }

    /** Returns the stored key for a key as the other methods take it. */
    public Bytes storedKey(Bytes key) {
        return takesStoredKeys ? key : context.database().stored(key);
    }

    /** A stopped command may go on to its last argument, and must not copy and hash each long one. */
    private boolean canExist(Bytes key) {
        return (takesStoredKeys || context.database().canHold(key)) && !(LongKeys.isLong(key) && budget.isExceeded());
    }

    public Budget budget() {
        return budget;
    }

    public long nowMillis() {
        return context.nowMillis();
    }

    /** See {@link PartitionView#randomSeed}. */
    public int randomSeed() {
        return partition.randomSeed();
    }

    /** Returns the stored value of a string, which is only the root of a chunked one. */
    public Optional<Value> value(Bytes key) throws CommandException {
        return Optional.ofNullable(valueOrNull(key));
    }

    public @Nullable Value valueOrNull(Bytes key) throws CommandException {
        Value value = touch(key);
        if (value != null && !isString(value)) {
            throw Errors.wrongType();
        }
        return value;
    }

    public static boolean isString(Value value) {
        return isStringOrDocument(value) && !StoredCollection.isDocument(value);
    }

    /** A JSON document is stored as a string is. */
    public static boolean isStringOrDocument(Value value) {
        return CollectionType.ofContentType(value.contentType()).isEmpty();
    }

    /** Whether a value is a {@link StoredCollection}, as that of a chunked string is too. */
    public static boolean isCollection(Value value) {
        return CollectionType.of(value).isPresent();
    }

    /** Opens a collection. Its changes take effect with {@link #save}, so open each key only once in a command. */
    public Optional<StoredCollection> collection(Bytes key, CollectionType type) throws CommandException {
        return Optional.ofNullable(open(key, type));
    }

    private @Nullable StoredCollection open(Bytes key, CollectionType type) throws CommandException {
        Value value = touch(key);
        if (value != null && !value.contentType().equals(type.contentType())) {
            throw Errors.wrongType();
        }
        // Opening scans the root, and a command can name one key thousands of times.
        if (!budget.admit(Usage.TOUCHED_BYTES, budget.touchedBytes())) {
            throw new CommandException(budget.failure().text());
        }
        hold(OPEN_HEAP_BYTES + (value == null ? 0L : value.bytes().length()));
        return value == null ? null : StoredCollection.open(value, changes.pages);
    }

    /** Counts heap memory that the command is about to use until it ends. */
    public void hold(long bytes) throws CommandException {
        if (!budget.hold(bytes)) {
            throw new CommandException(budget.failure().text());
        }
    }

    /** Rejects a value, element or message that is too long to be written as a whole. */
    public void checkLength(long length) throws CommandException {
        Errors.checkSetting(length, context.maxValueBytes());
        checkHeap(length);
    }

    /** Like {@link #checkLength}, for what MAX_VALUE_BYTES does not limit. */
    public void checkHeap(long length) throws CommandException {
        if (length > Limits.MAX_LARGE_VALUE_BYTES) {
            Errors.checkHeap(length, context.environment().maxArgumentBytes());
        }
    }

    /** Like {@link #collection}, but returns an empty collection if the key does not exist. */
    public StoredCollection collectionOrEmpty(Bytes key, CollectionType type) throws CommandException {
        StoredCollection existing = open(key, type);
        return existing == null ? newCollection(type) : existing;
    }

    public StoredCollection newCollection(CollectionType type) {
        if (type == CollectionType.STRING) {
            if (!context.environment().acceptsCollections()) {
                budget.stop("ERR a string of more than " + Limits.MAX_VALUE_BYTES + " bytes requires STORAGE=rocksdb");
            }
            budget.admit(Usage.NEW_CHUNKED_STRINGS, 1);
        }
        return new StoredCollection(type, changes.pages);
    }

    /**
     * Stores a changed collection, keeping the key's TTL, and publishes the keyspace events. Only a stream can be
     * empty: any other key is then deleted. To replace a key's value with a new collection, delete the key first.
     */
    public void save(Bytes key, StoredCollection collection, String... events) {
        boolean isRemoved = collection.length() == 0 && collection.type() != CollectionType.STREAM;
        if (!isRemoved && !context.environment().acceptsCollections() && !exists(key)) {
            budget.stop("ERR a worker with STORAGE=json stores only strings: a "
                    + collection.type().label() + " requires STORAGE=rocksdb");
        } else if (!isRemoved) {
            put(key, encode(key, collection), new Lifetime.Keep());
        }
        for (String event : events) {
            notifyKeyspaceEvent(collection.type().eventClass(), event, key);
        }
        if (isRemoved && delete(key)) {
            notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "del", key);
        }
    }

    public Value encode(Bytes key, StoredCollection collection) {
        return collection.save(() -> partition.newCollectionId(PageKeys.prefixFor(storedKey(key))), changes.pages);
    }

    /**
     * Returns a value of any type as another key can store it.
     *
     * @param movedFrom the stored key that is deleted, so that the destination may take over its pages; null for a copy
     */
    public Value valueFor(Bytes destination, Value value, @Nullable Bytes movedFrom) {
        Bytes target = storedKey(destination);
        if (StoredCollection.idOf(value).isEmpty()
                || (movedFrom != null
                        && partition.areTogether(movedFrom, target)
                        && PageKeys.prefixFor(movedFrom).equals(PageKeys.prefixFor(target)))) {
            return value;
        }
        StoredCollection source = StoredCollection.open(value, changes.pages);
        StoredCollection copy = new StoredCollection(source.type(), changes.pages);
        TreeBuilder.copy(source, copy);
        return encode(destination, copy);
    }

    /** Returns a value of any type. That of a collection must not be stored under another key; see {@link #valueFor}. */
    public Optional<Value> stored(Bytes key) {
        return Optional.ofNullable(touch(key));
    }

    private @Nullable Value touch(Bytes key) {
        Value value = current(key).value;
        budget.countTouched(value == null ? 0 : value.bytes().length());
        return value;
    }

    public boolean exists(Bytes key) {
        return current(key).value != null;
    }

    /** Returns the key's expiry time, or {@link Record#NEVER}. */
    public long expiresMillis(Bytes key) {
        UsedKey used = current(key);
        return used.lifetime instanceof Lifetime.Keep
                ? used.expiresBeforeMillis
                : used.lifetime.expiresMillis(nowMillis(), Optional.empty());
    }

    /** Returns the revision that a stored key had before this atomic command, or {@link Revision#NONE}. */
    public Revision revision(Bytes storedKey) {
        partition.revealRevisions();
        return keys.read(keys.use(storedKey)).existed
                ? partition.unexpired(storedKey).orElseThrow().revision()
                : Revision.NONE;
    }

    /** Lists names of an unsharded database; see {@link KeyOverlay#page}. */
    public Page page(Bytes prefix, Bytes from, int limit) {
        Database database = context.database();
        Page stored = keys.page(database.storedPrefix(prefix), database.storedPrefix(from), limit);
        return new Page(
                stored.keys().stream().map(database::name).toList(),
                stored.next().map(database::namePrefix));
    }

    /** Counts the keys of an unsharded database. As in Redis, that may include expired keys that no command has used. */
    public long count() {
        return keys.count(context.database());
    }

    /** Sets a value. An expiry time that has passed deletes the key. */
    public void put(Bytes key, Value value, Lifetime lifetime) {
        if (lifetime instanceof Lifetime.Until(long unixMillis) && unixMillis <= nowMillis()) {
            delete(key);
            return;
        }
        if (!canExist(key)) {
            budget.stop(Errors.invalidKey(
                    key, context.database(), context.environment().numbering()));
            return;
        }
        if (partition.level() < FeatureLevel.V0_7 && !prepareForRelease06(storedKey(key))) {
            return;
        }
        if (context.events().has(KeyspaceEvents.NEW) && !exists(key)) {
            notifyKeyspaceEvent(KeyspaceEvents.NEW, "new", key);
        }
        if (lifetime instanceof Lifetime.Keep) {
            UsedKey used = current(key);
            keys.change(used, value, used.value == null ? Lifetime.FOREVER : used.lifetime);
        } else {
            keys.change(use(key), value, lifetime);
        }
    }

    /** Stores the marker that release 0.6.0 needs in a database. Returns false for a key that it would not find. */
    private boolean prepareForRelease06(Bytes storedKey) {
        if (Database.isEscaped(storedKey) || LongKeys.isLong(storedKey)) {
            budget.stop("ERR " + (LongKeys.isLong(storedKey) ? Errors.LONG_KEY : Errors.NEW_NAME));
            return false;
        }
        Database database = Database.of(storedKey);
        Bytes marker = InternalRecord.MARKER.in(database);
        if (!database.isSharded() && partition.stored(marker).isEmpty()) {
            UsedKey used = keys.read(keys.use(marker));
            if (used.value == null) {
                keys.change(used, InternalRecord.MARKER_VALUE, Lifetime.FOREVER);
            }
        }
        return true;
    }

    /** Deletes a key; returns whether it existed. */
    public boolean delete(Bytes key) {
        UsedKey used = current(key);
        boolean existed = used.value != null;
        if (existed) {
            keys.change(used, null, Lifetime.FOREVER);
        }
        return existed;
    }

    /**
     * Deletes the database's keys in this partition. The functions stay. The atomic command must do nothing else.
     *
     * @param isInPartition whether a stored key belongs to the partition
     */
    public void clear(Predicate<Bytes> isInPartition) {
        Database database = context.database();
        if (!database.isSharded()) {
            changes.cleared = new KeyRanges(List.of(database.prefix().successor(), database.end()));
            return;
        }
        Bytes functions = InternalRecord.FUNCTIONS.in(database);
        List<Bytes> others = Database.UNSHARDED.stream()
                .map(Database::prefix)
                .filter(isInPartition)
                .toList();
        boolean hasFunctions = isInPartition.test(functions) && byStoredKey().exists(functions);
        changes.cleared = KeyRanges.withPrefixes(others)
                .union(hasFunctions ? KeyRanges.of(functions) : KeyRanges.NONE)
                .complement();
    }

    /** Publishes a message when the atomic command commits; returns the number of subscriptions that it will reach. */
    public long publish(Bytes channel, Bytes message, boolean isShard) {
        changes.add(new Publication(channel.compact(), message.compact(), isShard, Optional.empty()), budget);
        return context.environment().subscribers(channel, isShard);
    }

    /** Publishes a keyspace notification, if its type is enabled. */
    public void notifyKeyspaceEvent(char type, String event, Bytes key) {
        if (context.events().has(type)) {
            context.events().messages(type, event, storedKey(key)).forEach(message -> changes.add(message, budget));
        }
    }

    private UsedKey use(Bytes key) {
        return takesStoredKeys ? keys.use(key) : keys.use(context.database(), key);
    }

    private UsedKey current(Bytes key) {
        if (!canExist(key)) {
            return new UsedKey();
        }
        UsedKey used = use(key);
        return used.isChanged ? used : keys.read(used);
    }
}

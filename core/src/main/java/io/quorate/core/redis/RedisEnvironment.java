package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Space;
import java.util.List;
import java.util.Optional;

/** What a leader needs from its worker to run Redis commands. Every method returns at once, on the event loop. */
public interface RedisEnvironment {

    /** Allows everything, and has no scripts, no subscribers and no fast path to the store. */
    RedisEnvironment NONE = new RedisEnvironment() {};

    /** The result of {@link #readNow}. */
    record Stored(Optional<Record> record) {}

    /** Returns a compiled script; empty if it is not cached and has no source, or does not compile. */
    default Optional<ScriptEngine.Program> program(RedisBatch.Script script) {
        return Optional.empty();
    }

    /** The cluster's settings, as last reported by a controller. */
    default RedisConfig config() {
        return RedisConfig.NONE;
    }

    /** For the numbers in errors. Any thread may ask. */
    default Numbering numbering() {
        return Numbering.DEFAULT;
    }

    /** @param user empty for an anonymous client */
    default Permissions permissions(String user) {
        return Permissions.ALL;
    }

    /** Whether the size of an atomic command shows that it should not be tried on the event loop. */
    default boolean isLarge(AtomicCommand atomicCommand) {
        return (atomicCommand.isTransaction()
                        ? atomicCommand.commands().size() > Budget.KEYS_THRESHOLD
                        : atomicCommand.argumentCount() > 2 * Budget.MAX_KEYS)
                || atomicCommand.bytes() > Budget.MAX_CHANGED_BYTES;
    }

    /** Returns a seed for the random numbers of one run of a script. */
    default int randomSeed() {
        return 0;
    }

    /**
     * Until {@link #scriptEnded}, SCRIPT KILL or FUNCTION KILL may cancel a long request.
     *
     * @param function its name; empty for a script
     */
    default void scriptStarted(String user, Optional<Bytes> function) {}

    default void scriptEnded() {}

    /** Returns the command that a script's call stands for; empty if the worker has disabled or renamed it. */
    default Optional<Arguments> rewritten(Arguments call) {
        return Optional.of(call);
    }

    /** The reply to LASTSAVE, in Unix seconds. */
    default long lastSaveSeconds() {
        return 0;
    }

    /** Whether a script may call FLUSHDB. */
    default boolean allowsFlush() {
        return false;
    }

    /** Whether the commands are those of Redis's files, whose scripts must not continue differently than they did there. */
    default boolean isLoading() {
        return false;
    }

    /** @param work what the script is charged for it */
    record ServerReply(Reply reply, long work) {}

    /** Answers a script's command about the server instead of its keys; empty if there is no such command. */
    default Optional<ServerReply> serve(Arguments command, Permissions permissions) {
        return Optional.empty();
    }

    /** Returns the key at which a SCAN cursor continues, if this worker knows it. */
    default Optional<Bytes> scanPosition(Database database, long cursor) {
        return Optional.empty();
    }

    /** Returns the SCAN cursor that follows {@code previous}, 0 if {@code next} is empty, or empty if the worker keeps none. */
    default Optional<Long> scanCursor(Database database, long previous, Optional<Bytes> next) {
        return Optional.empty();
    }

    /**
     * @param idleSeconds a lower bound
     * @param frequency like Redis's logarithmic counter, from 0 to 255
     */
    record KeyUse(long idleSeconds, int frequency) {}

    /** Notes that a client has read or written a key. */
    default void used(Bytes storedKey, long nowNanos) {}

    /** Notes that this worker has become a leader, which knows nothing of the earlier uses of its keys. */
    default void startedLeading(long nowNanos) {}

    default KeyUse useOf(Bytes storedKey) {
        return new KeyUse(0, 0);
    }

    /** Audits a command that the user's roles do not allow. */
    default void denied(String user, String command) {}

    /** Counts a command, transaction or script that its {@link Budget} has stopped. */
    default void budgetExceeded() {}

    /** Counts a long request that has locked its whole partition. */
    default void partitionLocked() {}

    /** Counts the keys that reading commands have found, and those that did not exist. */
    default void lookedUp(long hits, long misses) {}

    /** Counts the expired keys and fields that a leader has removed. */
    default void expired(long keys, long fields) {}

    default void evicted(long keys) {}

    /** Counts the keys that an entry has changed, at followers too. */
    default void changed(int keys) {}

    /** The limits of the databases in all partitions. */
    default List<SizeLimit> sizeLimits() {
        return List.of();
    }

    /** Whether the store's counts are incomplete, or still include a collection that was dropped. */
    default boolean isCounting(int partition) {
        return false;
    }

    /** Counts the pages and garbage records that a leader has deleted in the background. */
    default void reclaimed(long pages) {}

    /** Returns how many subscriptions in the cluster a message on the channel reaches, as far as this worker knows. */
    default long subscribers(Bytes channel, boolean isShard) {
        return 0;
    }

    /** Whether the store is meant for collections. If not, a leader creates none. */
    default boolean acceptsCollections() {
        return true;
    }

    /** A longer string is stored in chunks once a command changes a part of it. */
    default int chunkStringsAboveBytes() {
        return Limits.MAX_VALUE_BYTES;
    }

    /**
     * The size of the largest value or element that the heap allows to be written, read, replaced and exported; at least
     * {@link Limits#MAX_LARGE_VALUE_BYTES}.
     */
    default int maxArgumentBytes() {
        return Limits.MAX_STRING_BYTES;
    }

    /** The size of the largest message that a worker with these settings can deliver to its subscribers. */
    default long maxMessageBytes() {
        return Limits.MAX_STRING_BYTES;
    }

    /** Whether the store may have a record that few partitions have. Each is asked for once in a term. */
    default boolean mayStore(int partition, Space space, Bytes key) {
        return false;
    }

    /** Reports the databases that a leader refuses to write; none once its term has ended. */
    default void readOnly(int partition, List<Database> databases) {}

    /** Whether the store may have pages of collections in the partition. It is asked once in each term. */
    default boolean storesPages(int partition) {
        return false;
    }

    /**
     * Reads a record from the store; empty if that would need the disk or the record is corrupted, so that it must be
     * loaded asynchronously. The key is in no memtable, so a running flush cannot change it.
     */
    default Optional<Stored> readNow(int partition, Space space, Bytes key) {
        return Optional.empty();
    }
}

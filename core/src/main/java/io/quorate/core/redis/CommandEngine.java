package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.core.access.Permissions;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commands of Redis as the core sees them: what a command declares, and how to run it. The module {@code redis}
 * implements them (ADR 134). An engine is deterministic and immutable, so long requests share it with the event loop.
 */
public interface CommandEngine {

    /** What is known about a command before it runs. The arguments may be invalid, and no method throws. */
    interface Signature {
        /** Returns the declared keys, as the client names them. */
        List<Bytes> keys(Arguments command);

        /** Returns the stored key that the command writes in another database. */
        Optional<Bytes> foreignKey(Arguments command, Database database);

        /** The index of the only key that a write command changes, or 0 if it may change all. */
        int destination();

        /** Whether the command may change a key or publish a message. */
        boolean mayWrite();

        /** Whether it may take more space, if it writes. */
        boolean mayAdd(Arguments command);

        Reads reads(Arguments command);

        /** Whether it adds elements to one collection, whose key is its first argument, and has a short reply. */
        boolean addsElements(Arguments command);

        /** Whether it may read pages. */
        boolean usesCollections();

        /** Whether its work can grow with the size of a collection. */
        boolean isComplex();
    }

    /** What a command reads. Each includes the earlier ones. */
    enum Reads {
        NOTHING,
        /** The existence, revisions and TTLs of its keys, but no stored string. */
        VERSIONS,
        VALUES,
        UNDECLARED_KEYS
    }

    /**
     * What a request may reach.
     *
     * @param user empty for an anonymous client
     * @param programs the request's scripts, by SHA-1
     * @param isInPartition whether a stored key belongs to the partition
     * @param numbering see {@link RedisBatch.Script}
     */
    record Scope(
            String user,
            Permissions permissions,
            Map<Bytes, ScriptEngine.Program> programs,
            Predicate<Bytes> isInPartition,
            Optional<Numbering> numbering) {}

    /** Runs one atomic command at a time on a keyspace. The other methods are about the last one. Not thread-safe. */
    interface Runner {
        /** The caller must discard the changes if the keyspace's budget is then exceeded. */
        Reply run(AtomicCommand atomicCommand, Scope scope);

        /** What the commands that have run do to the size of the data, whether or not they have found any. */
        SpaceUse spaceUse();

        /** Whether it has used keys of another database without declaring them. Only a transaction has their values. */
        boolean spansDatabases();

        /** The work that the atomic command has cost its worker. */
        long work();

        /** Counts the hits and misses of the atomic command, once it is certain not to run again. */
        void reportLookups();

        /** Ends the keyspace's atomic command, and keeps nothing of its request. */
        void end();
    }

    /** Returns null for a command that is unknown, or one of the {@link InternalCommands}. It does not allocate. */
    @Nullable Signature signature(Arguments command);

    /** Returns empty if the command does not wait, or if its timeout is invalid. */
    Optional<BlockingCommand> blocking(Arguments command);

    Runner runner(Keyspace keyspace);

    /** Returns all elements of a collection, for an export; empty if there are more than the limit. */
    Optional<List<Element>> elements(StoredCollection collection, int limit);

    /** Whether this has the version and checksum of a payload of DUMP or FUNCTION DUMP. */
    boolean isIntactDump(Bytes payload);
}

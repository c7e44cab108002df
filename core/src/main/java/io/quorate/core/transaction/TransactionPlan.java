package io.quorate.core.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.transaction.KeyUse.Access;
import io.quorate.core.transaction.KeyUse.Need;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys that a transaction locks, by partition, and the limits on them. */
public final class TransactionPlan {
    public static final int MAX_KEYS = 1_024;
    public static final int MAX_PARTITIONS = 128;

    /** The limit on the keys and values in a request. */
    public static final int MAX_BYTES = 2 << 20;

    private final Partitioning partitioning;
    private final SortedMap<Integer, Map<Bytes, KeyUse>> uses = new TreeMap<>();

    /** A cache, because hashing is expensive. */
    private final Map<Bytes, Integer> partitionOfKey = new LinkedHashMap<>();

    private final long requestBytes;
    private long keyBytes;

    private boolean needsLocks;
    private boolean hasScript;

    private TransactionPlan(Partitioning partitioning, long requestBytes) {
        this.partitioning = partitioning;
        this.requestBytes = requestBytes;
    }

    public static TransactionPlan of(WriteRequest request, Partitioning partitioning) {
        long bytes = 0;
        for (Command command : request.commands()) {
            bytes += command.key().length()
                    + (command instanceof Command.Put put ? put.value().bytes().length() : 0L);
        }
        TransactionPlan plan = new TransactionPlan(partitioning, bytes);
        for (Command command : request.commands()) {
            plan.add(
                    switch (command) {
                        case Command.Get _ -> new KeyUse(command.key(), Access.READ, Need.VALUE);
                        case Command.Retime _ -> new KeyUse(command.key(), Access.DELETE, Need.VALUE);
                        case Command.Delete _ -> new KeyUse(command.key(), Access.DELETE, Need.VERSION);
                        case Command.Put _ -> new KeyUse(command.key(), Access.WRITE, Need.VERSION);
                        default -> new KeyUse(command.key(), Access.WRITE, Need.VALUE);
                    });
        }
        return plan;
    }

    /**
     * Plans an atomic command by the keys that it declares.
     *
     * @param mayNotify whether keyspace notifications may be enabled, which depend on the keys that are overwritten
     */
    public static TransactionPlan of(
            CommandEngine commands,
            AtomicCommand atomicCommand,
            Database database,
            Partitioning partitioning,
            boolean mayNotify) {
        TransactionPlan plan = new TransactionPlan(partitioning, atomicCommand.bytes());
        atomicCommand.watched().keySet().forEach(key -> plan.add(new KeyUse(key, Access.READ, Need.VERSION)));
        for (Arguments command : atomicCommand.commands()) {
            CommandEngine.Signature signature = commands.signature(command);
            if (signature == null) {
                continue;
            }
            CommandEngine.Reads reads = signature.reads(command);
            Need need = switch (reads) {
                case NOTHING -> mayNotify ? Need.VERSION : Need.NOTHING;
                case VERSIONS -> Need.VERSION;
                case VALUES, UNDECLARED_KEYS -> Need.VALUE;
            };
            Access access =
                    !signature.mayWrite() ? Access.READ : signature.mayAdd(command) ? Access.WRITE : Access.DELETE;
            for (Bytes key : signature.keys(command)) {
                if (database.canHold(key)) {
                    plan.add(new KeyUse(database.stored(key), access, need));
                } else if (!database.isSharded()) {
                    // The coordinator's partition must be in the plan.
                    plan.add(new KeyUse(database.prefix(), Access.READ, Need.VERSION));
                }
            }
            signature
                    .foreignKey(command, database)
                    .ifPresent(key -> plan.add(new KeyUse(key, Access.WRITE, Need.VALUE)));
            plan.needsLocks |= signature.usesCollections();
            plan.hasScript |= reads == CommandEngine.Reads.UNDECLARED_KEYS;
        }
        return plan;
    }

    /** Plans an atomic command by the keys that it has used in a run without the values of other partitions. */
    public static TransactionPlan ofUsed(Collection<UsedKey> used, Partitioning partitioning) {
        TransactionPlan plan = new TransactionPlan(partitioning, 0);
        plan.hasScript = true;
        plan.addUndeclared(used);
        return plan;
    }

    /** Adds what a script has done beyond the plan; returns whether there was anything. */
    public boolean addUndeclared(Collection<UsedKey> used) {
        boolean hasGrown = false;
        for (UsedKey each : used) {
            Bytes key = each.storedKey();
            KeyUse planned = uses.getOrDefault(partitionOf(key), Map.of()).get(key);
            if (planned == null
                    || (each.isChanged() && !planned.changes())
                    || (hasScript && planned.need() != Need.VALUE)) {
                add(new KeyUse(key, each.isChanged() ? Access.WRITE : Access.READ, Need.VALUE));
                hasGrown = true;
            }
        }
        return hasGrown;
    }

    private void add(KeyUse use) {
        int partition = partitionOf(use.key());
        if (partitionOfKey.put(use.key(), partition) == null) {
            keyBytes += use.key().length();
        }
        needsLocks |= use.changes();
        uses.computeIfAbsent(partition, _ -> new LinkedHashMap<>()).merge(use.key(), use, KeyUse::union);
    }

    public static boolean fits(int keys, int partitions, long bytes) {
        return keys <= MAX_KEYS && partitions <= MAX_PARTITIONS && bytes <= MAX_BYTES;
    }

    /** Returns the limit that the transaction exceeds. */
    public Optional<String> excess() {
        int keys = partitionOfKey.size();
        long bytes = Math.max(requestBytes, keyBytes);
        return fits(keys, uses.size(), bytes)
                ? Optional.empty()
                : Optional.of(
                        "a transaction across partitions has at most %d keys, %d partitions and %d bytes, and this one has %d, %d and %d: divide it, give its keys the same hash tag, or use a database that is not sharded"
                                .formatted(MAX_KEYS, MAX_PARTITIONS, MAX_BYTES, keys, uses.size(), bytes));
    }

    /** Whether the transaction may write, or read pages of collections. */
    public boolean needsLocks() {
        return needsLocks || hasScript;
    }

    /** In ascending order, which is the order of locking. */
    public List<Integer> partitions() {
        return List.copyOf(uses.keySet());
    }

    public int partitionOf(Bytes key) {
        Integer known = partitionOfKey.get(key);
        return known == null ? partitioning.of(key) : known;
    }

    public boolean hasPartitionOf(Bytes key) {
        return uses.containsKey(partitionOf(key));
    }

    public List<KeyUse> uses(int partition) {
        return List.copyOf(uses.getOrDefault(partition, Map.of()).values());
    }

    /** Whether a listing of the prefix could show some changes of the transaction without others. */
    public boolean changesSeveral(Bytes prefix) {
        return uses.values().stream()
                        .flatMap(own -> own.values().stream())
                        .filter(use -> use.changes() && use.key().startsWith(prefix))
                        .count()
                > 1;
    }
}

package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.command;
import static io.quorate.transfer.redis.Resp.error;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Resources;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.migrate.translate.Operation;
import io.quorate.transfer.migrate.translate.Operation.Mode;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies operations to Quorate exactly once. Each partition of each database has a reserved hash with the position that
 * it has reached in each shard, and {@code apply.lua} changes it atomically with the data. The hash also names its owner,
 * which is new for each writer, so that a batch of an earlier one has no effect once its positions have been read.
 *
 * <p>The leader counts its evictions in the same hash. From the first one on, a missing key that was written before is stale
 * when a change needs it (ADR 67).
 *
 * <p>After an exception, the writer must be replaced. Not thread-safe.
 */
final class TargetWriter {
    /** With the next limit, keeps a batch from becoming a long request. */
    private static final int MAX_PARTITION_OPERATIONS = 500;

    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** An owner is the ID of the migration and the number of its writer. Returns the hash, or nil if it is not ours. */
    private static final String CLAIM = """
        local owner = redis.call('HGET', KEYS[1], 'owner')
        if owner then
          local id, writer = string.match(owner, '(%S+) (%d+)')
          if id ~= ARGV[1] or tonumber(writer) >= tonumber(ARGV[2]) then return nil end
        elseif ARGV[3] == 'false' then
          return nil
        end
        redis.call('HSET', KEYS[1], 'owner', ARGV[1] .. ' ' .. ARGV[2])
        return {redis.call('SCARD', KEYS[2]) + redis.call('SCARD', KEYS[3]), redis.call('HGETALL', KEYS[1])}\
        """;

    private static final String RELEASE = """
        if string.find(redis.call('HGET', KEYS[1], 'owner') or '', ARGV[1], 1, true) then redis.call('DEL', unpack(KEYS)) end\
        """;

    /** What has to be read from the source again. */
    enum Stale {
        KEY,
        TTL
    }

    private record Queued(Operation operation, List<Bytes> encoded, long bytes) {}

    /** The part of a database that is in one partition. */
    private static final class Partition {
        final Database database;
        final List<Bytes> reservedKeys;

        /** As of the claim. */
        final Map<String, Reply> positions = new HashMap<>();

        final List<Queued> queued = new ArrayList<>();

        /** Of both kinds. */
        long staleKeys;

        /** As of the last batch. */
        long evictions;

        Partition(Database database, int tag) {
            this.database = database;
            reservedKeys = command(InternalRecord.ofMigration(tag), ".quorate-migration{" + tag + "}{ttl}stale");
        }

        Bytes setOf(Stale kind) {
            return reservedKeys.get(kind == Stale.KEY ? 1 : 2);
        }
    }

    final RespClient client;
    private final MigrationStateV1 state;
    final KeyHistory history;
    final Partitioning partitioning;
    private final Bytes script;
    private final long writer;
    private final Map<Database, List<Partition>> databases = new TreeMap<>();
    private String shard = "";
    private long queuedBytes;

    TargetWriter(RespClient client, MigrationStateV1 state, KeyHistory history)
            throws IOException, CommandFailedException {
        this.client = client;
        this.state = state;
        this.history = history;

        partitioning = Route.partitioning(client);
        script = Resources.read(TargetWriter.class, "apply.lua");
        writer = Long.parseLong("0" + state.value("writer")) + 1;
        state.put("writer", writer);
    }

    /** Takes over a database. One that the migration has not used yet must be empty. */
    void claim(Database database) throws IOException, CommandFailedException {
        if (databases.containsKey(database)) {
            return;
        }
        boolean isNew = !state.owns(database);
        if (isNew) {
            requireEmpty(client, database);
        }
        List<Partition> partitions = partitions(database);
        List<Reply> replies = run(partitions, CLAIM, _ -> List.of(state.value("id"), writer, isNew));
        for (int index = 0; index < partitions.size(); index++) {
            List<Reply> reply = owned(database, replies.get(index));
            partitions.get(index).staleKeys = number(reply.getFirst());
            partitions.get(index).positions.putAll(Resp.members(reply.getLast()));
        }
        state.claim(database);
        databases.put(database, partitions);
    }

    static void requireEmpty(RespClient worker, Database database) throws IOException, CommandFailedException {
        worker.scan(database, keys -> {
            throw new CommandFailedException(Route.nameOf(worker, database) + " is not empty: it has the key "
                    + new Key(database, keys.getFirst())
                    + ". Choose another database with --db, or use the --state directory of the migration that"
                    + " wrote it.");
        });
    }

    private List<Reply> owned(Database database, Reply reply) throws IOException, CommandFailedException {
        if (client.checked(reply) instanceof Reply.Null) {
            throw new CommandFailedException(
                    Route.nameOf(client, database) + " belongs to another migration, or has been flushed or replaced."
                            + " To start over, empty it with FLUSHDB, and use a new --state directory.");
        }
        return list(reply);
    }

    private List<Partition> partitions(Database database) {
        return Route.tags(partitioning, database).stream()
                .map(tag -> new Partition(database, tag))
                .toList();
    }

    private Stream<Partition> claimed() {
        return databases.values().stream().flatMap(List::stream);
    }

    private Partition partitionOf(Key key) throws IOException, CommandFailedException {
        claim(key.database());
        return Objects.requireNonNull(databases.get(key.database()))
                .get(key.database().isSharded() ? partitioning.of(key.stored()) : 0);
    }

    /** Queues the operations whose partition has not reached the position, if any. Several must be idempotent. */
    boolean add(String ofShard, long position, List<Operation> operations) throws IOException, CommandFailedException {
        if (!ofShard.equals(shard)) {
            flush();
            shard = ofShard;
        }
        boolean isNew = false;
        for (Operation operation : operations) {
            Reply reached = partitionOf(operation.keys().getFirst()).positions.get(shard);
            if (reached == null || number(reached) < position) {
                queue(operation, operations.size() == 1 ? Long.toString(position) : "");
                isNew = true;
            }
        }
        return isNew;
    }

    /** Queues an operation that is not part of a snapshot or stream. */
    void add(Operation operation) throws IOException, CommandFailedException {
        queue(operation, "");
    }

    private void queue(Operation operation, String position) throws IOException, CommandFailedException {
        List<Bytes> written = new ArrayList<>();
        for (Key key : operation.keys()) {
            Optional<String> obstacle = CommandTranslator.obstacle(key);
            if (obstacle.isPresent()) {
                throw CommandTranslator.cannotApply("the key " + key, obstacle.get());
            }
            if (operation.mode() == Mode.UPDATE && !key.database().isSharded() && history.has(Fact.WRITTEN, key)) {
                written.add(key.name());
            }
            history.add(Fact.WRITTEN, key);
        }
        List<Bytes> encoded = operation.encode(position, written);
        long bytes = new Arguments(encoded).bytes();
        if (bytes >= MAX_BATCH_BYTES) {
            // A worker may close the connection at a command that is too large, and then the cause must be evident.
            flush();
        }
        List<Queued> queued = partitionOf(operation.keys().getFirst()).queued;
        queued.add(new Queued(operation, encoded, bytes));
        queuedBytes += bytes;
        if (queued.size() >= MAX_PARTITION_OPERATIONS || queuedBytes >= MAX_BATCH_BYTES) {
            flush();
        }
    }

    /** Applies the queued operations, after the history that describes them is durable. */
    void flush() throws IOException, CommandFailedException {
        flush(partition -> !partition.queued.isEmpty());
    }

    private void flush(Predicate<Partition> isIncluded) throws IOException, CommandFailedException {
        history.save();
        for (List<Partition> partitions : databases.values()) {
            apply(partitions.stream().filter(isIncluded).toList());
        }
        queuedBytes = 0;
    }

    /** Defines search indexes at once, because no script can. Repeating the last call does no harm. */
    void define(Database database, List<Arguments> commands, Consumer<String> notes)
            throws IOException, CommandFailedException {
        claim(database);
        commands.stream()
                .filter(command -> command.keyword(0).equals("FT.CREATE"))
                .forEach(create -> history.add(Fact.INDEX, new Key(database, create.at(1))));
        flush();
        client.select(database);
        new IndexCopier(new Warnings(notes)).apply(client, commands, true);
    }

    /** Fails if a database has been flushed or taken over, which an idle writer would not notice. */
    void confirmOwnership() throws IOException, CommandFailedException {
        flush(_ -> true);
    }

    private void apply(List<Partition> partitions) throws IOException, CommandFailedException {
        List<Reply> replies = run(partitions, script, partition -> {
            List<Bytes> arguments = Resp.command(state.value("id") + " " + writer, shard);
            partition.queued.forEach(each -> arguments.addAll(each.encoded()));
            return arguments;
        });
        for (int index = 0; index < partitions.size(); index++) {
            Partition partition = partitions.get(index);
            List<Queued> sent = List.copyOf(partition.queued);
            partition.queued.clear();
            if (error(replies.get(index)).startsWith("ERR") && !sent.isEmpty()) {
                // A limit has undone the whole script, without saying which operation exceeded it.
                if (sent.size() == 1) {
                    throw failure(sent.getFirst().operation(), replies.get(index));
                }
                for (Queued each : sent) {
                    partition.queued.add(each);
                    apply(List.of(partition));
                }
            } else {
                List<Reply> reply = owned(partition.database, replies.get(index));
                partition.staleKeys = number(reply.getFirst());
                partition.evictions = number(reply.get(2));
                if (number(reply.get(1)) < sent.size()) {
                    throw failure(sent.get((int) number(reply.get(1))).operation(), reply.getLast());
                }
            }
        }
    }

    private static CommandFailedException failure(Operation operation, Reply error) {
        String name = operation.command().isEmpty()
                ? "a change"
                : Arguments.keyword(operation.command().getFirst());
        return CommandTranslator.cannotApply(
                name + " of the key " + operation.keys().getFirst(), Printable.of(text(error)));
    }

    /** Runs a script in partitions of one database, concurrently. */
    private List<Reply> run(List<Partition> partitions, Object source, Function<Partition, List<?>> arguments)
            throws IOException, CommandFailedException {
        if (partitions.isEmpty()) {
            return List.of();
        }
        client.select(partitions.getFirst().database);
        try {
            List<Reply> replies = client.pipeline(
                    partitions,
                    each -> Resp.command(
                            "EVAL", source, each.reservedKeys.size(), each.reservedKeys, arguments.apply(each)));
            for (Reply reply : replies) {
                if (error(reply).startsWith("OOM")) {
                    client.checked(reply);
                }
            }
            return replies;
        } catch (UnavailableException e) {
            throw withCause(e, partitions);
        }
    }

    /** Adds the cause to a failure that no retry ends by itself. */
    private UnavailableException withCause(UnavailableException failure, List<Partition> partitions) {
        if (text(failure.getMessage()).contains("'maxmemory'")) {
            return new UnavailableException(
                    "database %d of Quorate is at its size limit, and has no key that it may evict. Raise the limit, or choose another policy, with 'quorate database limit %1$d'"
                            .formatted(client.numbering().number(partitions.getFirst().database)));
        }
        return partitions.stream()
                .flatMap(each -> each.queued.stream())
                .filter(each -> each.bytes() >= MAX_BATCH_BYTES)
                .findFirst()
                .map(large -> new UnavailableException(
                        "%s, at a write of %,d bytes to the key %s. If that repeats, raise the workers' heap or CLIENT_MEMORY"
                                .formatted(
                                        failure.getMessage(),
                                        large.bytes(),
                                        large.operation().keys().getFirst())))
                .orElse(failure);
    }

    long countStale() {
        return claimed().mapToLong(each -> each.staleKeys).sum();
    }

    long countEvictions() {
        return claimed().mapToLong(each -> each.evictions).sum();
    }

    /** Whether the database of a key has evicted any key of this generation. */
    boolean hasEvicted(Key key) throws IOException, CommandFailedException {
        Partition partition = partitionOf(key);
        if (partition.evictions == 0) {
            flush();
            apply(List.of(partition));
        }
        return partition.evictions > 0;
    }

    boolean isStale(Key key) throws IOException, CommandFailedException {
        Partition partition = partitionOf(key);
        client.select(key.database());
        return partition.staleKeys > 0
                && (number(client.call("SISMEMBER", partition.setOf(Stale.KEY), key.name())) == 1
                        || number(client.call("SISMEMBER", partition.setOf(Stale.TTL), key.name())) == 1);
    }

    List<Key> staleKeys(Stale kind, int limit) throws IOException, CommandFailedException {
        List<Key> keys = new ArrayList<>();
        for (Partition partition : claimed().toList()) {
            if (partition.staleKeys > 0 && keys.size() < limit) {
                client.select(partition.database);
                list(client.call("SRANDMEMBER", partition.setOf(kind), limit - keys.size()))
                        .forEach(key -> keys.add(new Key(partition.database, bytes(key))));
            }
        }
        return keys;
    }

    /** Only the databases with one partition evict. */
    void forgetEvictions(Database database) throws IOException, CommandFailedException {
        Partition first = Objects.requireNonNull(databases.get(database)).getFirst();
        client.select(database);
        client.call("HDEL", first.reservedKeys.getFirst(), InternalRecord.EVICTIONS);
        first.evictions = 0;
    }

    /** Deletes the reserved keys, which also fences all writers. */
    void release() throws IOException, CommandFailedException {
        for (Database database : state.databases()) {
            for (Reply reply : run(partitions(database), RELEASE, _ -> List.of(state.value("id")))) {
                client.checked(reply);
            }
        }
    }
}

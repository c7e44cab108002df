package io.quorate.simulation.copy;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import io.quorate.simulation.queue.Jobs;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Makes one database at a time read-only for a few seconds, as a cutover that is then canceled does. The other clients keep
 * writing, and the committed log shows whether one has succeeded.
 */
public final class WriteBlocks extends DatabaseClient {
    private static final double SHARE = 0.01;
    private static final long MAX_BLOCK_MICROS = 5_000_000;
    private static final long RETRY_MILLIS = 100;
    private static final int MAX_ATTEMPTS = 20;

    private boolean isUsed;
    private boolean isActive;

    /** Whether a command that lifts a block may still take effect, because its outcome is unknown. */
    private boolean mayBeLifted;

    public WriteBlocks(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.READ_ONLY_DATABASES);
    }

    /** Without faults, the writes of the other clients must succeed. */
    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        if (!faultFree && !isActive) {
            isUsed = true;
            isActive = true;
            block(time.chance(0.7) ? DATABASE : neighbor, time.chance(0.7) ? CopyCommandsV1.NO_WAIT : "ON", 1);
        }
    }

    private RedisBatch command(Database database, String mode) {
        return batch(Database.SHARDED, parse(CopyCommandsV1.READ_ONLY + " " + database.prefix() + " " + mode), true);
    }

    private void block(Database database, String mode, int attempt) {
        send(command(database, mode), outcome -> {
            Reply reply = replyOf(outcome);
            if (reply.equals(Reply.OK) || reply.equals(new Reply.Array(List.of()))) {
                long index = log.last();
                time.within(1, MAX_BLOCK_MICROS, () -> {
                    checkUnchanged(database, index);
                    lift(database);
                });
            } else if (reply instanceof Reply.Array && attempt < MAX_ATTEMPTS) {
                after(RETRY_MILLIS, () -> block(database, mode, attempt + 1));
            } else {
                lift(database);
            }
        });
    }

    private void lift(Database database) {
        send(command(database, "OFF"), outcome -> {
            mayBeLifted |= outcome instanceof RedisOutcome.Unknown;
            if (replyOf(outcome).equals(Reply.OK)) {
                isActive = false;
            } else {
                after(RETRY_MILLIS, () -> lift(database));
            }
        });
    }

    private boolean isReadOnly(Database database, long index) {
        return log.state(Space.SYSTEM, SystemKeys.READ_ONLY, index)
                .filter(record ->
                        BitSet.valueOf(record.value().bytes().toArray()).get(database.code()))
                .isPresent();
    }

    private void checkUnchanged(Database database, long acknowledgedIndex) {
        cluster.coverage.used(Feature.READ_ONLY_DATABASES);
        for (long index = acknowledgedIndex; index <= log.last(); index++) {
            if (!isReadOnly(database, index)) {
                if (mayBeLifted) {
                    return;
                }
                throw violation(Invariant.READ_ONLY_HOLDS, "%s is writable in entry %d".formatted(database, index));
            }
            Entry entry = log.entry(index);
            for (Change change : entry.changes()) {
                if (index > acknowledgedIndex && isClientWrite(database, entry, change)) {
                    throw violation(
                            Invariant.READ_ONLY_HOLDS,
                            "%s is read-only since entry %d, but entry %d has %s"
                                    .formatted(database, acknowledgedIndex, index, change));
                }
            }
        }
    }

    /** Expiry, eviction, redelivery and the removal of markers continue. */
    private boolean isClientWrite(Database database, Entry entry, Change change) {
        Optional<Record> before =
                change.clientKey().flatMap(key -> log.visible(key, entry.index() - 1, entry.logTimeMillis()));
        return switch (change) {
            case Change.Clear clear -> clear.keys().overlaps(database.prefix());
            case Change.Delete(Bytes key) ->
                Database.of(key).equals(database)
                        && !InternalRecord.MARKER.is(key)
                        && before.filter(record -> !cluster.redisConfig()
                                        .limitOf(database)
                                        .policy()
                                        .mayEvict(record.expiresMillis() != Record.NEVER))
                                .isPresent();
            case Change.Put(Bytes key, Record record) ->
                Database.of(key).equals(database)
                        && Key.isKey(key)
                        && !(key.equals(key(database, Jobs.QUEUE))
                                && length(record)
                                        > before.map(WriteBlocks::length).orElse(0L)
                                && endsDelivery(database, entry));
            default -> false;
        };
    }

    private static long length(Record list) {
        return StoredCollection.lengthOf(list.value());
    }

    /** The changes of a long sweep are in several entries. */
    private boolean endsDelivery(Database database, Entry entry) {
        return !log.versions(InternalRecord.ELEMENTS.in(database), entry.index() - 1, entry.index())
                        .isEmpty()
                || log.staged(entry.index() - 1).isDecided()
                || log.staged(entry.index()).isDecided();
    }

    /** Checks that no block has outlasted its end, and that a further one refuses a write only until it is lifted. */
    @Override
    public void awaitEnd() {
        if (!isUsed) {
            return;
        }
        for (Database database : List.of(DATABASE, neighbor)) {
            expectWrite(database, true);
            await(command(database, "ON"));
            expectWrite(database, false);
            await(command(database, "OFF"));
            expectWrite(database, true);
        }
    }

    private void expectWrite(Database database, boolean isAllowed) {
        Reply reply = await(write(database, List.of("SET probe 1"), false));
        if (isError(reply, "READONLY") == isAllowed) {
            throw violation(Invariant.READ_ONLY_HOLDS, "without faults, %s replied %s".formatted(database, reply));
        }
    }
}

package io.quorate.core.message;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Permissions;
import io.quorate.core.backup.RoundId;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.LongKeys;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.List;

/** A client's request to a partition's leader. */
public sealed interface ClientRequest {
    default int partition(Partitioning partitioning) {
        return switch (this) {
            case Redis redis -> redis.request().partition();
            case Read read -> partitioning.of(read.request().key());
            case Write write -> partitioning.of(write.request().key());
            case Transact transact -> partitioning.of(transact.request().key());
            case Step step -> step.partition();
            case Scan scan -> scan.request().partition();
            case Count count -> count.partition();
            case Watch watch -> watch.request().partition();
            case Feed feed -> feed.request().partition();
        };
    }

    default boolean isAllowedBy(Permissions permissions) {
        return switch (this) {
            case Redis(RedisBatch batch) ->
                // A node that starts sets the notifications for no user. No client can send that command.
                permissions.allowsAnything()
                        || InternalCommands.isHousekeeping(batch)
                        || batch.atomicCommands().stream()
                                .allMatch(each -> KeyspaceEvents.offeredBy(each).isPresent());
            case Write(WriteRequest request) -> permissions.canWrite(request);
            case Transact transact -> permissions.canWrite(transact.request());
            case Read(ReadRequest request) -> permissions.canRead(request.key());
            case Scan scan -> permissions.canRead(new KeyPrefix(scan.request().prefix(), false));
            case Count count -> permissions.canRead(count.database().prefix());
            case Watch(WatchRequest request) -> permissions.canRead(KeyPrefix.decode(request.prefix()));
            case Step _, Feed _ -> true;
        };
    }

    /** Describes the request for the audit log, with keys but without values. */
    default String describe(CommandEngine commands, Numbering numbering) {
        return switch (this) {
            case Write(WriteRequest request) ->
                "write "
                        + numbering.describe(
                                request.commands().stream().map(Command::key).toList());
            case Transact transact -> new Write(transact.request()).describe(commands, numbering);
            case Step _ -> "take part in a transaction";
            case Read(ReadRequest request) -> "read " + numbering.describe(request.key());
            case Redis(RedisBatch batch) -> {
                String action = batch.writes() ? "write" : "read";
                List<Bytes> keys = batch.atomicCommands().stream()
                        .flatMap(each -> DeclaredKeys.of(commands, each, batch.database(), Budget.MAX_KEYS).stream())
                        .limit(Budget.MAX_KEYS)
                        .toList();
                yield keys.isEmpty()
                        ? numbering.describe(action, batch.database())
                        : action + " " + numbering.describe(keys);
            }
            case Scan scan -> "list " + numbering.describe(scan.request().prefix());
            case Count count -> "list " + numbering.describe(count.database().prefix());
            case Watch(WatchRequest request) ->
                "watch " + (request.prefix().isEmpty() ? "all databases" : numbering.describe(request.prefix()));
            case Feed _ -> "read messages";
        };
    }

    /** Returns the reply for a request that was rejected without being appended to any log. */
    default ClientReply rejected(Problem problem, String detail) {
        return switch (this) {
            case Write _, Transact _ -> new ClientReply.Written(new Outcome.NotApplied(problem, detail));
            case Step _ -> new ClientReply.Stepped(RoundId.NONE, new TransactionReply.NotServed(problem, detail));
            case Read _ -> new ClientReply.Read(new ReadOutcome.NotServed(problem, detail));
            case Redis _ -> new ClientReply.Executed(new RedisOutcome.NotServed(problem, detail));
            case Scan _, Count _ -> new ClientReply.Scanned(new ScanOutcome.NotServed(problem, detail));
            case Watch _ -> new ClientReply.Watched(new WatchOutcome.NotServed(problem, detail));
            case Feed _ -> new ClientReply.Polled(new FeedOutcome.NotServed(problem, detail));
        };
    }

    /** Whether all of its keys are in {@link #partition}. */
    default boolean isSinglePartition(Partitioning partitioning) {
        return true;
    }

    /** Whether the request may be sent to another leader even if the first one may have accepted it. */
    default boolean isRetryable() {
        return true;
    }

    record Write(WriteRequest request) implements ClientRequest {
        @Override
        public boolean isSinglePartition(Partitioning partitioning) {
            return !request.isAtomic()
                    || request.commands().stream()
                                    .mapToInt(each -> partitioning.of(each.key()))
                                    .distinct()
                                    .count()
                            == 1;
        }

        @Override
        public boolean isRetryable() {
            return request.isRepeatable() || onlyReads();
        }

        /** Whether it has no effect however often it runs. A name would be recorded with its results. */
        public boolean onlyReads() {
            return request.name().isEmpty() && request.commands().stream().allMatch(Command.Get.class::isInstance);
        }
    }

    /** Gateway → leader: a write with keys in several partitions. */
    record Transact(WriteRequest request) implements ClientRequest {}

    /**
     * A step of a transaction. Only the client's request is authorized, because a revoked permission
     * must not leave keys locked.
     *
     * @param round the latest backup round that the sender knows
     */
    record Step(int partition, RoundId round, TransactionRequest request) implements ClientRequest {}

    /** A leader serves a read as linearizable even if the client requested weaker consistency. */
    record Read(ReadRequest request) implements ClientRequest {}

    /** Redis commands. The leader checks the permissions for each key when a command uses it. */
    record Redis(RedisBatch request) implements ClientRequest {}

    /**
     * A linearizable scan of one partition.
     *
     * @param avoidsTransactions whether it fails with {@link Problem#CONDITION_FAILED} if a transaction
     *     across partitions has ever used the partition
     * @param pattern not with {@code avoidsTransactions}: a Redis glob pattern that the returned
     *     keys match; empty for all keys
     */
    record Scan(ScanRequest request, boolean avoidsTransactions, Bytes pattern) implements ClientRequest {
        public static final int MAX_PATTERN_BYTES = LongKeys.SHORT_BYTES;

        public Scan {
            if (pattern.length() > (avoidsTransactions ? 0 : MAX_PATTERN_BYTES)) {
                throw new IllegalArgumentException("this scan cannot have a pattern of " + pattern.length() + " bytes");
            }
        }

        public Scan(ScanRequest request, boolean avoidsTransactions) {
            this(request, avoidsTransactions, Bytes.EMPTY);
        }

        public Scan(ScanRequest request) {
            this(request, false);
        }
    }

    /**
     * Asks for a partition's {@link KeyCounts}. A failure is reported like that of a scan.
     *
     * @param database limits the reply to this database, unless it is the sharded one
     * @param awaitsLocks whether it waits for transactions and long requests, which it could otherwise count in part
     */
    record Count(int partition, Database database, boolean awaitsLocks) implements ClientRequest {}

    /** A long poll for changes in one partition. */
    record Watch(WatchRequest request) implements ClientRequest {}

    /** Reads pub/sub messages for all subscribers of a worker, which checks the permissions of each at delivery. */
    record Feed(FeedRequest request) implements ClientRequest {}
}

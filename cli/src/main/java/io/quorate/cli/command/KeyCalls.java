package io.quorate.cli.command;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.BatchItemResult;
import io.quorate.client.CountResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.lock.Lease;
import io.quorate.client.transaction.CommitResult;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Calls of {@link QuorateClient} for commands: every unsuccessful result becomes a {@link RequestFailedException}. */
public final class KeyCalls {
    private static final int ELEMENTS_PER_PAGE = 10_000;

    private KeyCalls() {}

    /** Returns the value that was read, or throws if the key does not exist. */
    public static ReadResult.Found found(Bytes key, ReadResult result) throws RequestFailedException {
        return switch (result) {
            case ReadResult.Found found -> found;
            case ReadResult.Missing _ -> throw missing(key);
            case ReadResult.NotServed(Refusal refusal) -> throw RequestFailedException.notApplied(refusal);
        };
    }

    public static ElementsResult.Page elements(QuorateClient client, Bytes key, Optional<String> cursor)
            throws RequestFailedException {
        return switch (client.elementsWithTtls(key, cursor, ELEMENTS_PER_PAGE)) {
            case ElementsResult.Page page -> page;
            case ElementsResult.Missing _ -> throw missing(key);
            case ElementsResult.NotServed(Refusal refusal) -> throw RequestFailedException.notApplied(refusal);
        };
    }

    private static RequestFailedException missing(Bytes key) {
        return RequestFailedException.notApplied(Problem.KEY_NOT_FOUND, "Key " + key + " does not exist.");
    }

    public static long count(QuorateClient client, Bytes prefix) throws RequestFailedException {
        return switch (client.count(prefix)) {
            case CountResult.Counted(long count) -> count;
            case CountResult.NotServed(Refusal refusal) -> throw RequestFailedException.notApplied(refusal);
        };
    }

    public static List<BatchItemResult> batch(Supplier<List<BatchItemResult>> call) throws RequestFailedException {
        return rejectingInvalidArguments(call);
    }

    public static CommitResult.Applied commit(Supplier<CommitResult> call) throws RequestFailedException {
        CommitResult result = rejectingInvalidArguments(call);
        return switch (result) {
            case CommitResult.Applied applied -> applied;
            case CommitResult.ConditionFailed(int item, Revision _) ->
                throw RequestFailedException.notApplied(
                        Problem.CONDITION_FAILED, "The condition of item " + item + " failed; nothing was written.");
            case CommitResult.NotApplied(Refusal refusal) -> throw RequestFailedException.notApplied(refusal);
            case CommitResult.Unknown(String _, String detail) -> throw RequestFailedException.unknownOutcome(detail);
        };
    }

    /** Acquires a lock, or throws after the timeout. */
    public static Lease lock(QuorateClient client, String name, Duration timeToLive, Duration timeout)
            throws RequestFailedException, InterruptedException {
        try {
            return rejectingInvalidArguments(() -> client.lock(name, timeToLive))
                    .tryAcquire(timeout)
                    .orElseThrow(() -> RequestFailedException.notApplied(
                            Problem.CONDITION_FAILED, "Another client holds the lock " + name + "; nothing was run."));
        } catch (QuorateException failure) {
            throw RequestFailedException.notApplied(failure.why());
        }
    }

    /** Uses an idempotency key: a command writes only once, and a session would cost another round trip. */
    public static WriteResult.Applied write(QuorateClient client, Command command, WriteOptions options)
            throws RequestFailedException {
        WriteOptions idempotent = options.idempotencyKey().isPresent()
                ? options
                : options.idempotencyKey(UUID.randomUUID().toString());
        return requireAcks(applied(rejectingInvalidArguments(() -> client.write(command, idempotent))), options.acks());
    }

    private static WriteResult.Applied requireAcks(WriteResult.Applied applied, int requestedAcks)
            throws RequestFailedException {
        Optional<WriteResult.Copies> tooFew =
                applied.copies().filter(copies -> copies.acks() < Math.min(requestedAcks, copies.replicas()));
        if (tooFew.isPresent()) {
            throw RequestFailedException.tooFewAcks(
                    ("Written as revision %s, but only %d of %d replicas acknowledged it in time. Do not"
                                    + " retry the write.")
                            .formatted(
                                    applied.revision(),
                                    tooFew.get().acks(),
                                    tooFew.get().replicas()));
        }
        return applied;
    }

    /** Returns the result if the write was applied, and throws otherwise. */
    public static WriteResult.Applied applied(WriteResult result) throws RequestFailedException {
        return switch (result) {
            case WriteResult.Applied applied -> applied;
            case WriteResult.ConditionFailed(Revision _) ->
                throw RequestFailedException.notApplied(
                        Problem.CONDITION_FAILED, "The condition failed; nothing was written.");
            case WriteResult.NotApplied(Refusal refusal) -> throw RequestFailedException.notApplied(refusal);
            case WriteResult.Unknown(String _, String detail) -> throw RequestFailedException.unknownOutcome(detail);
        };
    }

    private static <T> T rejectingInvalidArguments(Supplier<T> call) throws RequestFailedException {
        try {
            return call.get();
        } catch (IllegalArgumentException invalid) {
            throw RequestFailedException.badRequest(String.valueOf(invalid.getMessage()));
        }
    }
}

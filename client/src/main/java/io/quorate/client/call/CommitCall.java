package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Revision;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import io.quorate.client.timing.Deadline;
import io.quorate.client.transaction.CommitResult;
import java.util.List;
import java.util.Optional;

/**
 * An atomic batch over any keys. One that only reads is retried like a read, so the cluster records nothing for it.
 *
 * @param request has neither an idempotency key nor a session header
 * @param writeId empty to use a session of the first key's partition
 * @param resent whether an earlier call may have applied the batch
 */
record CommitCall(WireRequest request, List<Command> commands, Optional<String> writeId, boolean resent)
        implements ClientCall<CommitResult> {
    @Override
    public CommitResult run(Context context, Bytes key, Deadline deadline) {
        if (writeId.isPresent()) {
            RetryableWrite<CommitResult> write = withId(writeId.get());
            return (resent ? write.resent() : write).run(context, key, deadline);
        }
        if (commands.stream().allMatch(Command.Get.class::isInstance)) {
            return new RetryableRead<>(request, RetryableRead.Kind.LINEARIZABLE, this::snapshot, this::rejected)
                    .run(context, key, deadline);
        }
        return context.writes().write(key, this::withId, this::rejected, CommitCall::outcome, deadline);
    }

    private RetryableWrite<CommitResult> withId(String id) {
        return RetryableWrite.commit(request, commands, id);
    }

    private Optional<CommitResult> snapshot(WireReply.Response response) {
        WriteReply<CommitResult> reply = WriteReplies.commit(commands, System.currentTimeMillis(), response);
        return reply instanceof WriteReply.Final<CommitResult> done ? Optional.of(done.result()) : Optional.empty();
    }

    /** A session only distinguishes unknown outcomes, rejections, and outcomes that the cluster has recorded. */
    private static WriteResult outcome(CommitResult result) {
        if (result instanceof CommitResult.Unknown unknown) {
            return new WriteResult.Unknown(unknown.idempotencyKey(), unknown.detail());
        }
        return result instanceof CommitResult.NotApplied refused
                ? new WriteResult.NotApplied(refused.why())
                : new WriteResult.ConditionFailed(Revision.NONE);
    }

    /** A rejection says nothing about an earlier call. */
    @Override
    public CommitResult rejected(Refusal why) {
        return resent
                ? new CommitResult.Unknown(writeId.orElseThrow(), why.detail())
                : new CommitResult.NotApplied(why);
    }
}

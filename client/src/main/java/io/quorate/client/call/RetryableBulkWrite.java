package io.quorate.client.call;

import io.quorate.api.Command;
import io.quorate.client.BatchItem;
import io.quorate.client.BulkResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.Scope;
import io.quorate.client.protocol.Target;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One request of a bulk write. It has no idempotency key, so a retry resends only the items without a final outcome.
 * Outcomes are stored in the items; the call's result is the error that left some unfinished, if any.
 */
final class RetryableBulkWrite implements Retryable<Optional<Refusal>> {
    private static final Refusal DEADLINE_EXPIRED = Refusal.unreached(CallState.DEADLINE_EXPIRED);

    private final Scope scope;
    private List<Item> pending;
    private Refusal last = DEADLINE_EXPIRED;

    /** A command and its outcome so far. Once in doubt, it never becomes {@link BulkResult.NotApplied} again. */
    static final class Item {
        final Target key;
        final String json;
        BulkResult result = new BulkResult.NotApplied(DEADLINE_EXPIRED);

        Item(Scope scope, Command command) {
            if (!(command instanceof Command.Put || command instanceof Command.Delete)) {
                throw new IllegalArgumentException("a bulk write accepts only puts and deletes");
            }
            this.key = scope.target(command.key());
            this.json = BatchRequests.item(scope, new BatchItem.Write(command), true);
        }

        void reject(Refusal why) {
            result = result instanceof BulkResult.Unknown
                    ? new BulkResult.Unknown(why.detail())
                    : new BulkResult.NotApplied(why);
        }
    }

    RetryableBulkWrite(Scope scope, List<Item> items) {
        this.scope = scope;
        this.pending = items;
    }

    @Override
    public WireRequest request() {
        return BatchRequests.batch(scope, pending.stream().map(item -> item.json), false);
    }

    @Override
    public Optional<Optional<Refusal>> onReply(WireReply reply) {
        List<Json> results = reply instanceof WireReply.Response response && response.isSuccess()
                ? response.json().elements("items")
                : List.of();
        Optional<WriteReply<WriteResult>> shared =
                results.size() == pending.size() ? Optional.empty() : Optional.of(failure(reply));
        List<Item> unfinished = new ArrayList<>();
        for (int i = 0; i < pending.size(); i++) {
            if (!finish(pending.get(i), shared.isPresent() ? shared.get() : WriteReplies.item(results.get(i)))) {
                unfinished.add(pending.get(i));
            }
        }
        pending = unfinished;
        return pending.isEmpty() ? Optional.of(Optional.empty()) : Optional.empty();
    }

    private static WriteReply<WriteResult> failure(WireReply reply) {
        Refusal why = ProblemBody.refusalOf(reply);
        return ProblemBody.isNotApplied(reply)
                ? new WriteReply.Rejected<>(why)
                : new WriteReply.InDoubt<>(why.detail());
    }

    /** Records a reply, and returns whether the item's outcome is final. */
    private boolean finish(Item item, WriteReply<WriteResult> reply) {
        if (reply instanceof WriteReply.Rejected<WriteResult> rejected) {
            last = rejected.why();
            item.reject(last);
            return !last.retryable();
        }
        if (reply instanceof WriteReply.Final<WriteResult> done) {
            // A put or a delete has no other final outcome than these two.
            item.result = done.result() instanceof WriteResult.Applied applied
                    ? new BulkResult.Applied(applied.revision())
                    : new BulkResult.ConditionFailed(item.result instanceof BulkResult.Unknown);
            return true;
        }
        last = Refusal.unreached(
                reply instanceof WriteReply.InDoubt<WriteResult> inDoubt
                        ? inDoubt.detail()
                        : ((WriteReply.SessionExpired<WriteResult>) reply).detail());
        item.result = new BulkResult.Unknown(last.detail());
        return false;
    }

    @Override
    public Optional<Refusal> finalResult() {
        return Optional.of(last);
    }

    @Override
    public Optional<Refusal> rejected(Refusal why) {
        pending.forEach(item -> item.reject(why));
        return Optional.of(why);
    }
}

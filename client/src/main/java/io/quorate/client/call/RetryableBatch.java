package io.quorate.client.call;

import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.ReadReplies;
import io.quorate.client.protocol.WriteReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A batch of independent items. It is resent unchanged, with the same idempotency key, until every item has a result.
 */
final class RetryableBatch implements Retryable<List<BatchItemResult>> {
    private final WireRequest request;
    private final List<Item<?>> items = new ArrayList<>();

    /** The state of one item across attempts. */
    private static final class Item<T extends BatchItemResult> {
        final CallState<T> state;
        final Function<Json, Optional<T>> reader;

        /** Empty while the item needs another attempt. */
        Optional<T> result = Optional.empty();

        Item(CallState<T> state, Function<Json, Optional<T>> reader) {
            this.state = state;
            this.reader = reader;
        }

        /** The batch may have been accepted, and with it a write that was rejected earlier. */
        void onLost(String detail) {
            if (!state.isSettled) {
                state.onLost(detail);
                result = Optional.empty();
            }
        }

        /** The batch failed as a whole: it was rejected, or its outcome is unknown. */
        void onProblem(ProblemBody problem) {
            if (state instanceof WriteState && !problem.outcome().equals(ProblemBody.NOT_APPLIED)) {
                onLost(problem.refusal().detail());
            } else if (result.isEmpty()) {
                record(state.onRejected(problem.refusal()));
            }
        }

        void onResult(Json item) {
            if (!state.isSettled) {
                record(reader.apply(item));
            }
        }

        private void record(Optional<T> next) {
            result = next;
            state.isSettled |= next.isPresent() && !(state instanceof WriteState);
        }

        BatchItemResult finalResult() {
            return result.orElseGet(state::finalResult);
        }
    }

    /**
     * @param idempotencyKey the batch's key, to which the worker appends the index of each item
     * @param clockMillis the local time, in milliseconds since 1970
     */
    RetryableBatch(WireRequest request, List<BatchItem> items, String idempotencyKey, LongSupplier clockMillis) {
        this.request = request.withHeader(Header.IDEMPOTENCY_KEY, idempotencyKey);
        for (int number = 0; number < items.size(); number++) {
            this.items.add(
                    items.get(number) instanceof BatchItem.Write
                            ? write(idempotencyKey + "#" + number)
                            : read(clockMillis));
        }
    }

    private static Item<?> write(String idempotencyKey) {
        WriteState<WriteResult> state =
                new WriteState<>(idempotencyKey, WriteResult.NotApplied::new, WriteResult.Unknown::new);
        return new Item<>(state, item -> state.onResponse(WriteReplies.item(item)));
    }

    private static Item<?> read(LongSupplier clockMillis) {
        CallState<ReadResult> state = new CallState<>(ReadResult.NotServed::new);
        return new Item<>(
                state,
                item -> ReadReplies.item(item, clockMillis.getAsLong())
                        .or(() -> state.onRejected(
                                ProblemBody.of(item).map(ProblemBody::refusal).orElse(ProblemBody.MALFORMED))));
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<List<BatchItemResult>> onReply(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            onResponse(response);
        } else if (reply instanceof WireReply.NotSent notSent) {
            items.forEach(item -> item.state.onNotSent(notSent.detail()));
        } else {
            items.forEach(item -> item.onLost(ProblemBody.refusalOf(reply).detail()));
        }
        return items.stream().allMatch(item -> item.result.isPresent()) ? Optional.of(finalResult()) : Optional.empty();
    }

    private void onResponse(WireReply.Response response) {
        if (!response.isSuccess()) {
            ProblemBody problem = ProblemBody.of(response);
            items.forEach(item -> item.onProblem(problem));
            return;
        }
        List<Json> results = response.json().elements("items");
        if (results.size() != items.size()) {
            items.forEach(item -> item.onLost("the response to the batch is malformed"));
            return;
        }
        for (int number = 0; number < results.size(); number++) {
            items.get(number).onResult(results.get(number));
        }
    }

    @Override
    public List<BatchItemResult> finalResult() {
        return items.stream().map(Item::finalResult).toList();
    }

    @Override
    public List<BatchItemResult> rejected(Refusal why) {
        return items.stream()
                .<BatchItemResult>map(item -> item.state.rejected(why))
                .toList();
    }
}

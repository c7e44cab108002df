package io.quorate.client.call;

import io.quorate.client.BatchItemResult;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.ReadReplies;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The state of one item of a batch across attempts. Every attempt resends the whole batch with the same idempotency
 * key.
 */
sealed interface ItemState {
    /** The batch did not reach any worker. */
    void onNotSent(String detail);

    /** The batch may or may not have been accepted. */
    void onLost(String detail);

    /** The batch failed as a whole: it was rejected, or its outcome is unknown. */
    void onResponse(ProblemBody problem);

    /** The response contains a result for this item. */
    void onResponse(Json item);

    /** Returns the result, or empty if the item needs another attempt. */
    Optional<BatchItemResult> result();

    /** Returns the result when there are no more attempts. */
    BatchItemResult finalResult();

    /** Returns the result for a batch that was never sent. */
    BatchItemResult rejected(Refusal why);

    final class OfWrite implements ItemState {
        private final WriteState<WriteResult> state;
        private Optional<WriteResult> result = Optional.empty();
        /**
         * Whether the cluster has an idempotency record for this item, so that further attempts cannot change the
         * result.
         */
        private boolean recorded;

        /** @param idempotencyKey the batch's key with the item's suffix */
        OfWrite(String idempotencyKey) {
            this.state = new WriteState<>(idempotencyKey, WriteResult.NotApplied::new, WriteResult.Unknown::new);
        }

        @Override
        public void onNotSent(String detail) {
            state.onNotSent(detail);
        }

        /** A write that was rejected earlier may have been accepted by this attempt. */
        @Override
        public void onLost(String detail) {
            if (!recorded) {
                state.onInDoubt(detail);
                result = Optional.empty();
            }
        }

        @Override
        public void onResponse(ProblemBody problem) {
            if (!problem.outcome().equals(ProblemBody.NOT_APPLIED)) {
                onLost(problem.refusal().detail());
            } else if (result.isEmpty()) {
                result = state.onReply(new WriteReply.Rejected<>(problem.refusal()));
            }
        }

        @Override
        public void onResponse(Json item) {
            if (!recorded) {
                WriteReply<WriteResult> response = WriteReplies.item(item);
                recorded = response instanceof WriteReply.Final<WriteResult>;
                result = state.onReply(response);
            }
        }

        @Override
        public Optional<BatchItemResult> result() {
            return result.map(BatchItemResult.class::cast);
        }

        @Override
        public BatchItemResult finalResult() {
            return result.orElseGet(state::finalResult);
        }

        @Override
        public BatchItemResult rejected(Refusal why) {
            return new WriteResult.NotApplied(why);
        }
    }

    final class OfRead implements ItemState {
        private final LongSupplier clockMillis;
        private final ReadState<ReadResult> state = new ReadState<>(ReadResult.NotServed::new);
        private Optional<ReadResult> result = Optional.empty();

        /** @param clockMillis the local time, in milliseconds since 1970 */
        OfRead(LongSupplier clockMillis) {
            this.clockMillis = clockMillis;
        }

        @Override
        public void onNotSent(String detail) {
            state.onNotSent(detail);
        }

        @Override
        public void onLost(String detail) {
            state.onLost(detail);
        }

        @Override
        public void onResponse(ProblemBody problem) {
            if (result.isEmpty()) {
                result = state.onRejected(problem.refusal());
            }
        }

        @Override
        public void onResponse(Json item) {
            if (result.isEmpty()) {
                result = ReadReplies.item(item, clockMillis.getAsLong())
                        .or(() -> ProblemBody.of(item)
                                .map(problem -> state.onRejected(problem.refusal()))
                                .orElseGet(state::onMalformed));
            }
        }

        @Override
        public Optional<BatchItemResult> result() {
            return result.map(BatchItemResult.class::cast);
        }

        @Override
        public BatchItemResult finalResult() {
            return result.orElseGet(state::finalResult);
        }

        @Override
        public BatchItemResult rejected(Refusal why) {
            return new ReadResult.NotServed(why);
        }
    }
}

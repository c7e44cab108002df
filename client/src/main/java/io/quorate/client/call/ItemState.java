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
 * What is known of one item of a batch. Each attempt sends the whole batch again, with the item under the same name.
 */
sealed interface ItemState {
    /** The batch reached nobody. */
    void onNotSent(String detail);

    /** The batch may have been taken, or not. */
    void onLost(String detail);

    /** The batch was answered as a whole: it was refused, or its fate is open. */
    void onResponse(ProblemBody problem);

    /** The item was answered. */
    void onResponse(Json item);

    /** The result, unless the item has to be sent again. */
    Optional<BatchItemResult> result();

    /** The result when the batch is not sent again. */
    BatchItemResult finalResult();

    /** The result when the batch was never sent. */
    BatchItemResult rejected(Refusal why);

    /** What is known of a write in a batch. */
    final class OfWrite implements ItemState {
        private final WriteState<WriteResult> state;
        private Optional<WriteResult> result = Optional.empty();
        /** The cluster remembers the result under the item's name, so that further attempts change nothing. */
        private boolean recorded;

        /** @param idempotencyKey the item's own */
        OfWrite(String idempotencyKey) {
            this.state = new WriteState<>(idempotencyKey, WriteResult.NotApplied::new, WriteResult.Unknown::new);
        }

        @Override
        public void onNotSent(String detail) {
            state.onNotSent(detail);
        }

        /** A write that was refused before may have been taken this time. */
        @Override
        public void onLost(String detail) {
            if (!recorded) {
                state.open(detail);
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
                WriteReply<WriteResult> answer = WriteReplies.item(item);
                recorded = answer instanceof WriteReply.Final<WriteResult>;
                result = state.onReply(answer);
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

    /** What is known of a read in a batch. */
    final class OfRead implements ItemState {
        private final LongSupplier clockMillis;
        private final ReadState<ReadResult> state = new ReadState<>(ReadResult.NotServed::new);
        private Optional<ReadResult> result = Optional.empty();

        /** @param clockMillis the time of this machine, milliseconds since 1970 */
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

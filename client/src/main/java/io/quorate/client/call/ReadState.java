package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What is known of a read without an answer: as it changes nothing, it may always be asked again. */
final class ReadState<T> {
    private final Function<Refusal, T> notServed;
    private @Nullable Refusal last;

    /** @param notServed the result of a read that was not answered */
    ReadState(Function<Refusal, T> notServed) {
        this.notServed = notServed;
    }

    /** No worker was reached; the reason that an earlier one gave is kept. */
    void onNotSent(String detail) {
        last = last == null ? Refusal.unreached(detail) : last;
    }

    /**
     * A worker may have been reached, but did not answer. The reason that an earlier one gave is kept, because the
     * deadline usually cuts the last attempt short.
     */
    void onLost(String detail) {
        if (last == null || last.type().equals(Refusal.UNREACHED)) {
            last = Refusal.unreached(detail);
        }
    }

    /** The answer does not fit this read. */
    Optional<T> onMalformed() {
        return onRejected(
                new Refusal(Problem.INTERNAL.type(), true, "The answer to the read could not be understood."));
    }

    /** The answer is longer than the client takes. */
    Optional<T> onTooLarge(int limitBytes) {
        return onRejected(new Refusal(
                Problem.VALUE_TOO_LARGE.type(),
                false,
                "The answer has more than the " + limitBytes + " bytes that this client takes."));
    }

    /** The read was refused; that is its result unless the reason may pass. */
    Optional<T> onRejected(Refusal why) {
        last = why;
        return why.retryable() ? Optional.empty() : Optional.of(finalResult());
    }

    /** The result when there is no further attempt. */
    T finalResult() {
        return notServed.apply(last == null ? Refusal.unreached("There was no time left to ask a worker.") : last);
    }
}

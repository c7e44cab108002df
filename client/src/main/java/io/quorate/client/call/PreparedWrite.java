package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.Target;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import io.quorate.client.timing.Deadline;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A single write or an atomic batch that has no idempotency key yet. As a call, it runs in a session.
 *
 * @param unknown creates the result of a write in doubt from its idempotency key and a description
 */
record PreparedWrite<T>(
        WireRequest request,
        Function<WireReply.Response, WriteReply<T>> reader,
        Function<Refusal, T> notApplied,
        BiFunction<String, String, T> unknown)
        implements ClientCall<T> {
    static PreparedWrite<WriteResult> single(WireRequest request) {
        return new PreparedWrite<>(
                request,
                response -> WriteReplies.single(request, response),
                WriteResult.NotApplied::new,
                WriteResult.Unknown::new);
    }

    @Override
    public T run(CallRunner runner, Target key, Deadline deadline) throws InterruptedException {
        return runner.sessions.write(key, this, deadline);
    }

    @Override
    public T rejected(Refusal why) {
        return notApplied.apply(why);
    }
}

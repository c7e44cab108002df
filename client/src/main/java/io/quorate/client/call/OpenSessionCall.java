package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.client.Refusal;
import io.quorate.client.http.Header;
import io.quorate.client.http.UriEncoding;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.ProblemBody;
import java.util.Map;
import java.util.Optional;

/** Opens a session. Retries are safe, because each attempt opens a separate session. */
final class OpenSessionCall implements Retryable<OpenSessionCall.Result> {
    sealed interface Result {
        /** @param idleMillis the time without a write after which the session expires */
        record Opened(String session, long idleMillis) implements Result {}

        record Rejected(Refusal why) implements Result {}
    }

    private final WireRequest request;
    private final ReadState<Result> state = new ReadState<>(Result.Rejected::new);

    OpenSessionCall(Bytes key, int partition) {
        this.request = new WireRequest(
                "POST",
                "/sessions?key=" + UriEncoding.encode(key),
                Map.of(Header.PARTITION, Integer.toString(partition)),
                Optional.empty());
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<Result> onReply(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return response.isSuccess() ? opened(response) : rejected(response);
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return Optional.of(new Result.Rejected(Refusal.of(
                    Problem.INTERNAL,
                    "The response to the session request exceeds " + tooLarge.limitBytes() + " bytes.")));
        }
        if (reply instanceof WireReply.Lost lost) {
            state.onLost(lost.detail());
        } else if (reply instanceof WireReply.NotSent notSent) {
            state.onNotSent(notSent.detail());
        }
        return Optional.empty();
    }

    private Optional<Result> opened(WireReply.Response response) {
        Json body = response.json();
        Optional<String> session =
                body.text("session").filter(text -> Session.parse(text).isPresent());
        long idleMillis = body.number("idleMillis").orElse(Session.IDLE_MILLIS);
        return session.isPresent()
                ? Optional.of(new Result.Opened(session.get(), idleMillis))
                : state.onRejected(Refusal.unreached("The response contains no session."));
    }

    private Optional<Result> rejected(WireReply.Response response) {
        ProblemBody body = ProblemBody.of(response);
        return body.outcome().equals(ProblemBody.NOT_APPLIED)
                ? state.onRejected(body.refusal())
                : state.retry(body.refusal());
    }

    @Override
    public Result finalResult() {
        return state.finalResult();
    }

    @Override
    public Result rejected(Refusal why) {
        return new Result.Rejected(why);
    }
}

package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.client.Refusal;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ProblemBody;
import java.util.Optional;

/** Opens a session. Retries are safe, because each attempt opens a separate session. */
final class OpenSessionCall extends CallState<OpenSessionCall.Result> implements Retryable<OpenSessionCall.Result> {
    sealed interface Result {
        /** @param idleMillis the time without a write after which the session expires */
        record Opened(String session, long idleMillis) implements Result {}

        record Rejected(Refusal why) implements Result {}
    }

    private final WireRequest request;

    OpenSessionCall(Bytes key, int partition) {
        super(Result.Rejected::new);
        this.request = KeyRequests.openSession(key).withHeader(Header.PARTITION, Integer.toString(partition));
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<Result> onReply(WireReply reply) {
        if (!(reply instanceof WireReply.Response response)) {
            return onNoResponse(reply);
        }
        if (response.isSuccess()) {
            return opened(response);
        }
        Refusal why = ProblemBody.refusalOf(reply);
        return ProblemBody.isNotApplied(reply) ? onRejected(why) : retry(why);
    }

    @Override
    Optional<Result> onTooLarge(int limitBytes) {
        return Optional.of(rejected(
                Refusal.of(Problem.INTERNAL, "The response to the session request exceeds " + limitBytes + " bytes.")));
    }

    private Optional<Result> opened(WireReply.Response response) {
        Json body = response.json();
        Optional<String> session =
                body.text("session").filter(text -> Session.parse(text).isPresent());
        long idleMillis = body.number("idleMillis").orElse(Session.IDLE_MILLIS);
        return session.isPresent()
                ? Optional.of(new Result.Opened(session.get(), idleMillis))
                : onRejected(Refusal.unreached("The response contains no session."));
    }
}

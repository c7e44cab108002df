package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.client.Refusal;
import io.quorate.client.http.UriEncoding;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import io.quorate.client.protocol.ProblemBody;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The opening of a session. Any attempt may be repeated, as each opens a session of its own. */
final class SessionOpening implements Retryable<SessionOpening.Result> {
    /** What asking for a session came to. */
    sealed interface Result {
        /** A session, and how long it lasts without a write. */
        record Opened(String session, long idleMillis) implements Result {}

        /** No session was opened. */
        record Refused(Refusal why) implements Result {}
    }

    private final WireRequest request;
    private @Nullable Refusal last;

    SessionOpening(Bytes key) {
        this.request = new WireRequest("POST", "/sessions?key=" + UriEncoding.encode(key), Map.of(), Optional.empty());
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<Result> after(WireReply reply) {
        if (reply instanceof WireReply.Answered answer) {
            return answer.isSuccess() ? opened(answer) : refused(answer);
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return Optional.of(new Result.Refused(Refusal.of(
                    Problem.INTERNAL, "The answer with a session has more than " + tooLarge.limitBytes() + " bytes.")));
        }
        if (reply instanceof WireReply.NotSent notSent) {
            return again(last == null ? Refusal.unreached(notSent.detail()) : last);
        }
        // The deadline usually cuts the last attempt short, so the reason that a worker gave is kept.
        return last == null || last.type().equals(Refusal.UNREACHED)
                ? again(Refusal.unreached(((WireReply.Lost) reply).detail()))
                : Optional.empty();
    }

    private Optional<Result> opened(WireReply.Answered answer) {
        Json body = JsonReader.read(answer.body()).orElseGet(Json.Null::new);
        Optional<String> session =
                body.text("session").filter(text -> Session.parse(text).isPresent());
        long idleMillis = body.number("idleMillis").orElse(Session.IDLE_MILLIS);
        return session.isPresent()
                ? Optional.of(new Result.Opened(session.get(), idleMillis))
                : again(Refusal.unreached("The answer has no session."));
    }

    private Optional<Result> refused(WireReply.Answered answer) {
        ProblemBody body = ProblemBody.of(answer);
        boolean repeatable = body.refusal().retryable() || !body.outcome().equals(ProblemBody.NOT_APPLIED);
        return repeatable ? again(body.refusal()) : Optional.of(new Result.Refused(body.refusal()));
    }

    private Optional<Result> again(Refusal why) {
        last = why;
        return Optional.empty();
    }

    @Override
    public Result ended() {
        return refused(last == null ? Refusal.unreached("There was no time left to ask a worker.") : last);
    }

    @Override
    public Result refused(Refusal why) {
        return new Result.Refused(why);
    }
}

package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.core.wire.CommandCodecV1;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How a request identifies its write so that retries are deduplicated. */
sealed interface Idempotency {
    Pattern SESSION = Pattern.compile("([\\d-]{1,64}) *; *sequence=(\\d{1,18}) *; *lowest=(\\d{1,18})");

    /** The write is not idempotent. */
    record None() implements Idempotency {}

    /** The {@code Idempotency-Key} header. */
    record Keyed(String text) implements Idempotency {}

    /** The {@code Quorate-Session} header. */
    record Sequenced(Session session, long sequence, long lowest) implements Idempotency {}

    default Optional<WriteName> of(List<Command> commands) {
        return switch (this) {
            case None _ -> Optional.empty();
            case Keyed(String text) ->
                Optional.of(IdempotencyKey.of(commands.getFirst().key(), text, CommandCodecV1.encode(commands)));
            case Sequenced(Session session, long sequence, long lowest) ->
                Optional.of(SessionSequence.of(session, sequence, lowest, CommandCodecV1.encode(commands)));
        };
    }

    static Idempotency of(Exchange exchange) {
        String key = exchange.header(KvHeaders.IDEMPOTENCY_KEY);
        Optional<String> session = exchange.list(KvHeaders.SESSION);
        if (key != null && session.isPresent()) {
            throw ProblemException.badRequest("Idempotency-Key and Quorate-Session are mutually exclusive.");
        }
        return session.map(Idempotency::sequenced).orElseGet(() -> key == null ? new None() : keyed(key));
    }

    private static Idempotency keyed(String text) {
        boolean isValid = !text.isBlank()
                && text.length() <= IdempotencyKey.MAX_CHARS
                && text.chars().allMatch(character -> character >= ' ' && character <= '~');
        if (!isValid) {
            throw ProblemException.badRequest("Idempotency-Key must be 1 to " + IdempotencyKey.MAX_CHARS
                    + " printable ASCII characters, for example a UUID.");
        }
        return new Keyed(text);
    }

    private static Idempotency sequenced(String text) {
        Matcher parts = SESSION.matcher(text.strip());
        Optional<Session> session = parts.matches() ? Session.parse(parts.group(1)) : Optional.empty();
        if (session.isEmpty()) {
            throw ProblemException.badRequest("Quorate-Session must contain a session from POST /sessions, the write's"
                    + " sequence number and the lowest outstanding sequence number, as in: 5-3-118;"
                    + " sequence=7; lowest=5.");
        }
        long sequence = Long.parseLong(parts.group(2));
        long lowest = Long.parseLong(parts.group(3));
        if (!SessionSequence.isValid(sequence, lowest)) {
            throw ProblemException.badRequest("Sequence numbers start at 1, and sequence must be 0 to "
                    + (SessionSequence.MAX_OPEN - 1) + " greater than lowest.");
        }
        return new Sequenced(session.get(), sequence, lowest);
    }
}

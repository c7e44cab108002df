package io.quorate.server.http.kv;

import io.quorate.api.Command;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.core.wire.CommandCodecV1;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How a request names its write, so that sending it again does not write again. */
sealed interface Idempotency {
    Idempotency NONE = new None();

    /** The write has no name, so it is not to be sent again. */
    record None() implements Idempotency {
        @Override
        public Optional<WriteName> of(List<Command> commands) {
            return Optional.empty();
        }
    }

    /** The header {@code Idempotency-Key} names the write. */
    record Keyed(String text) implements Idempotency {
        @Override
        public Optional<WriteName> of(List<Command> commands) {
            return Optional.of(IdempotencyKey.of(commands.getFirst().key(), text, CommandCodecV1.encode(commands)));
        }
    }

    /** The header {@code Quorate-Session} names the write by its number in a session. */
    record Sequenced(Session session, long sequence, long lowest) implements Idempotency {
        @Override
        public Optional<WriteName> of(List<Command> commands) {
            return Optional.of(SessionSequence.of(session, sequence, lowest, CommandCodecV1.encode(commands)));
        }
    }

    /** The name of the write of these commands. */
    Optional<WriteName> of(List<Command> commands);

    /** Reads the name off the headers. */
    static Idempotency of(Exchange exchange) {
        String key = exchange.header(KvHeaders.IDEMPOTENCY_KEY);
        Optional<String> session = exchange.list(KvHeaders.SESSION);
        if (key != null && session.isPresent()) {
            throw ProblemException.badRequest(
                    "The write is named twice: by Idempotency-Key and by Quorate-Session. Send one of them.");
        }
        return session.map(Parser::numbered).orElseGet(() -> key == null ? NONE : Parser.keyed(key));
    }

    /** Reads the two headers. */
    final class Parser {
        private static final Pattern SESSION =
                Pattern.compile("([\\d-]{1,64}) *; *sequence=(\\d{1,18}) *; *lowest=(\\d{1,18})");

        private Parser() {}

        private static Idempotency keyed(String text) {
            boolean fits = !text.isBlank()
                    && text.length() <= IdempotencyKey.MAX_CHARS
                    && text.chars().allMatch(character -> character >= ' ' && character <= '~');
            if (!fits) {
                throw ProblemException.badRequest("An Idempotency-Key has 1 to " + IdempotencyKey.MAX_CHARS
                        + " characters of printable ASCII, for example a UUID.");
            }
            return new Keyed(text);
        }

        private static Idempotency numbered(String text) {
            Matcher parts = SESSION.matcher(text.strip());
            Optional<Session> session = parts.matches() ? Session.parse(parts.group(1)) : Optional.empty();
            if (session.isEmpty()) {
                throw ProblemException.badRequest(
                        "A Quorate-Session is the session that POST /sessions has answered, with a number for"
                                + " the write and the lowest number that is not answered: 5-3-118; sequence=7; lowest=5.");
            }
            long sequence = Long.parseLong(parts.group(2));
            long lowest = Long.parseLong(parts.group(3));
            if (!SessionSequence.isValid(sequence, lowest)) {
                throw ProblemException.badRequest(
                        "The numbers of a session begin with 1, lowest is not above sequence, and sequence is at"
                                + " most " + (SessionSequence.MAX_OPEN - 1) + " above lowest.");
            }
            return new Sequenced(session.get(), sequence, lowest);
        }
    }
}

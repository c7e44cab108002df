package io.quorate.core.message;

import io.quorate.api.Problem;
import io.quorate.core.log.Publication;
import java.util.List;

/** The outcome of a {@link FeedRequest}. */
public sealed interface FeedOutcome {
    /** The messages of one log entry, in order. */
    record Published(long index, List<Publication> publications) {}

    /** All messages after the requested entry, up to and including the entry {@code upToIndex}. */
    record Messages(List<Published> entries, long upToIndex) implements FeedOutcome {}

    /** The log ends at {@code index}, and has no message after {@code lastMessageIndex}. */
    record End(long lastMessageIndex, long index) implements FeedOutcome {}

    /** {@link Problem#POSITION_GONE} means that messages were lost. After any other problem the request is repeated. */
    record NotServed(Problem problem, String detail) implements FeedOutcome {}
}

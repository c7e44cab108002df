package io.quorate.core.message;

import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WatchOutcome;
import io.quorate.core.redis.RunOutcome;

/** The reply to a {@link ClientRequest}. */
public sealed interface ClientReply {
    record Written(Outcome outcome) implements ClientReply {}

    record Read(ReadOutcome outcome) implements ClientReply {}

    record Executed(RunOutcome outcome) implements ClientReply {}

    record Scanned(ScanOutcome outcome) implements ClientReply {}

    record Watched(WatchOutcome outcome) implements ClientReply {}

    record Polled(FeedOutcome outcome) implements ClientReply {}
}

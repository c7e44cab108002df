package io.quorate.core.message;

import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WatchOutcome;

/** The answer to a {@link ClientRequest}. */
public sealed interface ClientReply {
    /** What became of a write. */
    record Written(Outcome outcome) implements ClientReply {}

    /** What a read found. */
    record Read(ReadOutcome outcome) implements ClientReply {}

    /** What a scan found. */
    record Scanned(ScanOutcome outcome) implements ClientReply {}

    /** What a watch was shown. */
    record Watched(WatchOutcome outcome) implements ClientReply {}
}

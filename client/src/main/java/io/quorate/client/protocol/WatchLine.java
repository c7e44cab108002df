package io.quorate.client.protocol;

import io.quorate.client.Refusal;
import io.quorate.client.WatchEvent;

/** What one line of a watch says. */
public sealed interface WatchLine {
    /** An event for the caller. */
    record Event(WatchEvent event) implements WatchLine {}

    /** The worker ends the watch, and says why. */
    record Problem(Refusal why) implements WatchLine {}

    /** A line that only a later version knows. */
    record Other() implements WatchLine {}

    /** A line that no worker writes. */
    record Malformed() implements WatchLine {}
}

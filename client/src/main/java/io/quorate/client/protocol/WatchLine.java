package io.quorate.client.protocol;

import io.quorate.client.Refusal;
import io.quorate.client.WatchEvent;

/** One parsed line of a watch. */
public sealed interface WatchLine {
    record Event(WatchEvent event) implements WatchLine {}

    /** The worker is ending the watch. */
    record Problem(Refusal why) implements WatchLine {}

    /** An event type from a later release. */
    record Other() implements WatchLine {}

    record Malformed() implements WatchLine {}
}

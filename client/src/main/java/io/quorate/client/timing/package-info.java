/**
 * How long a call may take and when it tries again. Every wait goes through {@link
 * io.quorate.client.timing.CallTiming#pause}, which ends when the client is closed; {@link
 * io.quorate.client.timing.Backoff#pauseMillis} says how long it is, and a {@link io.quorate.client.timing.Deadline}
 * whether it is worth it. Tests put virtual time in its place.
 */
@NullMarked
package io.quorate.client.timing;

import org.jspecify.annotations.NullMarked;

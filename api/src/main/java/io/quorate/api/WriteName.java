package io.quorate.api;

/**
 * The write ID of an idempotent write: a retry with the same ID returns the original outcome and has no effect.
 */
public sealed interface WriteName permits IdempotencyKey, SessionSequence {
    /** A hash of the whole write. Reusing an ID with a different fingerprint is a client error. */
    long fingerprint();
}

package io.quorate.api;

/**
 * The identity of an idempotent write: a retry with the same identity returns the original outcome and has no effect.
 */
public sealed interface WriteName permits IdempotencyKey, SessionSequence {
    /** A hash of the whole write. Reusing an identity with a different fingerprint is a client error. */
    long fingerprint();
}

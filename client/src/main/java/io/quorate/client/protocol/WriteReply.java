package io.quorate.client.protocol;

import io.quorate.client.Refusal;

/** What one answer says of a write. */
public sealed interface WriteReply<T> {
    /** It says what became of the write, earlier attempts included; the cluster remembers that under the write's name. */
    record Final<T>(T result) implements WriteReply<T> {}

    /** It leaves the fate of the write open. */
    record InDoubt<T>(String detail) implements WriteReply<T> {}

    /** It leaves the fate of the write open, and no other answer will ever tell more. */
    record SessionExpired<T>(String detail) implements WriteReply<T> {}

    /** This attempt is surely in no log; that says nothing about earlier or later ones. */
    record Rejected<T>(Refusal why) implements WriteReply<T> {}
}

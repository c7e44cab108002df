package io.quorate.core.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.log.Entry;
import java.util.List;

/** A message to a partition's leader about a transaction. Each may be repeated. */
public sealed interface TransactionRequest {
    /**
     * Logs an intent, and returns the keys' {@link TransactionReply.Records}.
     *
     * @param waits whether to wait for conflicting locks, or to refuse
     * @param maxBytes the request is refused if the values are larger
     */
    record Prepare(TransactionId id, List<KeyUse> keys, boolean waits, long maxBytes) implements TransactionRequest {}

    /** Returns the keys' {@link TransactionReply.Records} without locking them. It is refused like a {@link Prepare}. */
    record Read(List<KeyUse> keys, long maxBytes) implements TransactionRequest {}

    /** Returns the {@link TransactionReply.Records} of the first pages. It is refused unless that intent exists. */
    record ReadPages(TransactionId id, Revision intent, List<Bytes> pages) implements TransactionRequest {}

    /** Applies the changes and removes the intent, if its revision is the position of the entry. */
    record Commit(TransactionId id, Entry changes) implements TransactionRequest {}

    /** Removes the intent of a transaction that will change nothing in the partition. */
    record Release(TransactionId id) implements TransactionRequest {}

    /** Asks the coordinator whether an intent may be released. It refuses if the transaction has committed, or still may. */
    record MayRelease(TransactionId id) implements TransactionRequest {}

    /**
     * Stops the leader from committing transactions on a prefix, for a listing. The reply is {@link
     * TransactionReply.Paused}.
     */
    record Pause(Bytes prefix) implements TransactionRequest {}

    /** Ends a pause. It is refused if the pause has not lasted until now. */
    record Resume(TransactionReply.Paused pause) implements TransactionRequest {}
}

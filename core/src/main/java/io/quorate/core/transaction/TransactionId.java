package io.quorate.core.transaction;

/**
 * Identifies one attempt of a transaction. Only the leader of that term can commit it.
 *
 * @param home the partition whose log decides the transaction
 */
public record TransactionId(int home, long term, long number) {}

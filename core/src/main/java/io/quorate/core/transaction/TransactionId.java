package io.quorate.core.transaction;

/**
 * Identifies one attempt of a transaction. Only the leader of that term can commit it.
 *
 * @param coordinator the partition whose log decides the transaction
 */
public record TransactionId(int coordinator, long term, long number) {}

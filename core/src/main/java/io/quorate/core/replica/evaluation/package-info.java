/**
 * Command evaluation. {@code AtomicEvaluation.of} evaluates a write against the current state; {@code
 * IdempotencyRecords} and {@code Sessions} replay the outcomes of retried writes.
 */
@NullMarked
package io.quorate.core.replica.evaluation;

import org.jspecify.annotations.NullMarked;
